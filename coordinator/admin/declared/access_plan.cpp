#include "coordinator/admin/declared/access_plan.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "coordinator/admin/access/acl_checks.hpp"
#include "coordinator/admin/access/acl_words.hpp"
#include "coordinator/admin/access/quota_words.hpp"

namespace ballast {
namespace {

using coordinator::Inventory;
using document::Declarations;

struct DeclaredAcls {
    std::set<kafka::Acl> wanted;
    std::set<kafka::Acl> unwanted;
    std::set<std::string> principals;
    std::set<std::string> deleted_principals;

    void add(const std::string& user, const document::DeclaredAcl& acl, DeclarationReport& report) {
        AclOptions options{.denies = acl.deny,
                           .user = user,
                           .operations = acl.operations,
                           .topics = acl.topics,
                           .groups = acl.groups,
                           .transactional_ids = acl.transactional_ids,
                           .cluster = acl.cluster,
                           .prefix = acl.prefix,
                           .host = acl_host(acl.host)};
        for (auto& operation : options.operations) {
            operation = to_lower(operation);
        }
        const auto acls = acls_of(options);
        if (!acls) {
            report.add_failure("an ACL of " + user, acls.error());
            return;
        }
        for (const auto& each : *acls) {
            (acl.is_deleted ? unwanted : wanted).insert(each);
            principals.insert(each.principal);
        }
    }
};

DeclaredAcls declared_acls(const Declarations& declared, DeclarationReport& report) {
    DeclaredAcls all;
    for (const auto& user : declared.users) {
        const auto principal = "User:" + user.name;
        (user.is_deleted ? all.deleted_principals : all.principals).insert(principal);
        for (const auto& acl : user.is_deleted ? decltype(user.acls)() : user.acls) {
            all.add(principal, acl, report);
        }
    }
    for (const auto& acl : declared.acls) {
        all.add(acl.user, acl, report);
    }
    return all;
}

void plan_acls(const Declarations& declared, const Inventory& present, const Inventory& applied,
               AccessPlan& plan, DeclarationReport& report) {
    const auto acls = declared_acls(declared, report);
    if (!present.acls) {
        plan.applied.acls = applied.acls;
        if (!acls.wanted.empty()) {
            report.waiting.emplace_back("ACLs: the brokers have no authorizer yet");
        }
        return;
    }
    plan.applied.acls = acls.wanted;
    for (const auto& acl : acls.wanted) {
        if (!present.acls->contains(acl)) {
            plan.changes.new_acls.push_back(acl);
        }
    }
    for (const auto& acl : *present.acls) {
        if (acls.wanted.contains(acl)) {
            continue;
        }
        const bool was_applied = applied.acls && applied.acls->contains(acl);
        const bool is_declared = acls.principals.contains(acl.principal);
        if (acls.unwanted.contains(acl) ||
            (was_applied && (is_declared || acls.deleted_principals.contains(acl.principal)))) {
            plan.changes.old_acls.push_back(acl);
        } else if (is_declared || was_applied) {
            report.drift.push_back(fmt::format("the ACL \"{}\" is {} declared", describe_acl(acl),
                                               was_applied ? "no longer" : "not"));
        }
        // The grant stays visible until somebody revokes it or declares it again.
        if (was_applied && !is_declared) {
            plan.applied.acls->insert(acl);
        }
    }
}

void plan_quota(const document::DeclaredQuota& quota, const Inventory& present,
                const Inventory& applied, AccessPlan& plan, DeclarationReport& report) {
    QuotaSetOptions options;
    for (const auto& [type, name] :
         {std::pair{"user", &quota.user}, std::pair{"client", &quota.client},
          std::pair{"ip", &quota.ip}}) {
        if (!name->empty()) {
            options.whose[type] = *name;
        }
    }
    auto request = quota_request(options);
    if (!request) {
        report.add_failure("a quota", request.error());
        return;
    }
    request->entity = without_principal_type(std::move(request->entity));
    const auto limits_in = [&](const Inventory& inventory) {
        const auto found = inventory.quotas.find(request->entity);
        return found == inventory.quotas.end() ? std::map<std::string, double>() : found->second;
    };
    auto now = limits_in(present);
    for (const auto& [name, amount] : now) {
        const bool is_declared = quota.limits.contains(name);
        if (is_declared ? quota.is_deleted : limits_in(applied).contains(name)) {
            request->changes.push_back({.name = name, .value = std::nullopt});
        } else if (!is_declared && !quota.is_deleted) {
            report.drift.push_back(fmt::format("the quota {}={} of {} is not declared", name,
                                               amount, quota.user + quota.client + quota.ip));
        }
    }
    for (const auto& [name, text] : quota.is_deleted ? document::TextMap() : quota.limits) {
        const double amount = plan.applied.quotas[request->entity][name] =
            document::quota_amount(text);
        if (now[name] != amount) {
            request->changes.push_back({.name = name, .value = amount});
        }
    }
    if (!request->changes.empty()) {
        plan.changes.quotas.push_back(*std::move(request));
    }
}

}  // namespace

AccessPlan plan_declared_access(const Declarations& declared, const Inventory& present,
                                const Inventory& applied, DeclarationReport& report) {
    AccessPlan plan;
    plan_acls(declared, present, applied, plan, report);
    std::set<std::string> with_own_entry;
    for (const auto& quota : declared.quotas) {
        plan_quota(quota, present, applied, plan, report);
        if (quota.client.empty()) {
            with_own_entry.insert(quota.user);
        }
    }
    for (const auto& user : declared.users) {
        if (!with_own_entry.contains(user.name)) {
            plan_quota({.user = user.name, .limits = user.quotas, .is_deleted = user.is_deleted},
                       present, applied, plan, report);
        }
    }
    return plan;
}

}  // namespace ballast
