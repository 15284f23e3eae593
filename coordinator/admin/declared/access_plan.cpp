#include "coordinator/admin/declared/access_plan.hpp"

#include <fmt/format.h>

#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/quota_words.hpp"

namespace ballast {
namespace {

using coordinator::Inventory;
using document::Declarations;

void apply_overrides(DeclaredAcls& acls, const AppliedRecord& record) {
    auto all = acls.wanted;
    all.insert(acls.unwanted.begin(), acls.unwanted.end());
    for (const auto& acl : all) {
        if (const auto other = record.overrides.find(acl_path(acl));
            other != record.overrides.end()) {
            acls.wanted.erase(acl);
            (other->second.value == kPresent ? acls.wanted : acls.unwanted).insert(acl);
        }
    }
}

void plan_acls(DeclaredAcls acls, const Inventory& present, const AppliedRecord& record,
               AccessPlan& plan, DeclarationReport& report) {
    const auto& applied = record.objects;
    report.refused.insert(report.refused.end(), acls.problems.begin(), acls.problems.end());
    plan.applied.acls = present.acls ? std::optional(acls.wanted) : applied.acls;
    apply_overrides(acls, record);
    if (!present.acls) {
        report.has_all_acls = acls.wanted.empty();
        if (!report.has_all_acls) {
            report.waiting.emplace_back("ACLs: the brokers have no authorizer yet");
        }
        return;
    }
    plan.acls.present.assign(present.acls->begin(), present.acls->end());
    std::ranges::set_difference(acls.wanted, *present.acls, std::back_inserter(plan.acls.added));
    // A file that was applied with such an ACL keeps working.
    std::erase_if(plan.acls.added, [&](const kafka::Acl& acl) {
        const auto why = why_names_never_match(acl);
        if (why.empty() || (applied.acls && applied.acls->contains(acl))) {
            return false;
        }
        report.refused.push_back(fmt::format("the ACL \"{}\": {}", describe_acl(acl), why));
        plan.applied.acls->erase(acl);
        return true;
    });
    report.has_all_acls = plan.acls.added.empty();
    for (const auto& acl : *present.acls) {
        if (acls.wanted.contains(acl)) {
            plan.granted.insert(acl);
            continue;
        }
        const bool was_applied = applied.acls && applied.acls->contains(acl);
        const bool is_declared = acls.principals.contains(acl.principal);
        if (acls.unwanted.contains(acl) ||
            (was_applied && (is_declared || acls.deleted_principals.contains(acl.principal)))) {
            plan.acls.removed.push_back(acl);
        } else if (is_declared || was_applied) {
            report.drift.push_back(fmt::format("the ACL \"{}\" is {} declared", describe_acl(acl),
                                               was_applied ? "no longer" : "not"));
        }
        if (was_applied) {
            plan.applied.acls->insert(acl);
        }
    }
}

void plan_quota(const document::DeclaredQuota& quota, const Inventory& present,
                const AppliedRecord& record, AccessPlan& plan, DeclarationReport& report) {
    const auto entity = entity_of(quota);
    if (!entity) {
        report.add_failure("a quota", entity.error());
        return;
    }
    const auto limits_in = [&](const Inventory& inventory) {
        const auto found = inventory.quotas.find(*entity);
        return found == inventory.quotas.end() ? std::map<std::string, double>() : found->second;
    };
    const auto now = limits_in(present);
    guard::QuotaChange change{.entity = *entity};
    for (const auto& [name, amount] : now) {
        if (quota.limits.contains(name)) {
            continue;
        }
        if (limits_in(record.objects).contains(name)) {
            change.changes.push_back({.name = name});
            plan.applied.quotas[*entity][name] = amount;
        } else if (!quota.is_deleted) {
            report.drift.push_back(fmt::format("the quota {}={} of {} is not declared", name,
                                               amount, quota.user + quota.client + quota.ip));
        }
    }
    for (const auto& [name, text] : quota.limits) {
        std::optional<double> wanted;
        if (!quota.is_deleted) {
            wanted = plan.applied.quotas[*entity][name] = document::quota_amount(text);
        }
        if (const auto other = record.overrides.find(quota_path(*entity, name));
            other != record.overrides.end()) {
            const auto& value = other->second.value;
            wanted = value == kAbsent ? std::nullopt : std::optional(document::quota_amount(value));
        }
        if (wanted != (now.contains(name) ? std::optional(now.at(name)) : std::nullopt)) {
            change.changes.push_back({.name = name, .value = wanted});
        }
    }
    if (const auto why = why_quota_never_matches(change);
        !why.empty() && now.empty() && !record.objects.quotas.contains(*entity)) {
        report.refused.push_back("a quota: " + why);
        plan.applied.quotas.erase(*entity);
    } else if (!change.changes.empty()) {
        plan.quotas.push_back(std::move(change));
    }
}

}  // namespace

AccessPlan plan_declared_access(Declarations declared, const std::set<std::string>& spared,
                                const Inventory& present, const AppliedRecord& record,
                                DeclarationReport& report) {
    AccessPlan plan;
    std::erase_if(declared.users, [&](const auto& user) { return spared.contains(user.name); });
    auto acls = declared_acls(declared);
    for (const auto& user : spared) {
        acls.principals.erase("User:" + user);
        if (const auto limits = record.objects.quotas.find({{"user", user}});
            limits != record.objects.quotas.end()) {
            plan.applied.quotas.insert(*limits);
        }
    }
    plan_acls(std::move(acls), present, record, plan, report);
    for (const auto& quota : declared_quotas(declared)) {
        plan_quota(quota, present, record, plan, report);
    }
    return plan;
}

}  // namespace ballast
