#include "coordinator/guard/user_rights.hpp"

#include <set>
#include <string>
#include <utility>

#include "common/document/principals.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_rights.hpp"

namespace ballast::guard {

UserRights rights_to_remove(const std::string& user, const coordinator::Inventory& present,
                            const document::Document& document,
                            const coordinator::Inventory& kept) {
    return rights_to_remove_all({user}, present, document, kept);
}

UserRights rights_to_remove_all(const std::vector<std::string>& users,
                                const coordinator::Inventory& present,
                                const document::Document& document,
                                const coordinator::Inventory& kept) {
    UserRights rights;
    auto& change = rights.acls;
    change.context.document = document;
    change.source = AclSource::command;
    std::set<std::string> principals;
    for (const auto& user : users) {
        principals.merge(principals_of_user(document, user));
    }
    AclIndex remaining;
    for (const auto& acl : present.acls.value_or(std::set<kafka::Acl>())) {
        change.present.push_back(acl);
        const bool is_own = principals.contains(acl.principal) && !is_for_everyone(acl);
        rights.has_deny_acls = rights.has_deny_acls || (is_own && is_deny(acl));
        if (is_own && !is_deny(acl) && !(kept.acls && kept.acls->contains(acl))) {
            change.removed.push_back(acl);
        } else {
            remaining.add(acl);
        }
    }
    for (auto placeholder : change.removed) {
        if (allows_everyone_without_acl(document) && !remaining.protects(placeholder)) {
            placeholder.principal = kPlaceholderPrincipal;
            remaining.add(placeholder);
            change.added.push_back(std::move(placeholder));
        }
    }
    for (const auto& [entity, limits] : present.quotas) {
        if (!entity.contains("user") ||
            !principals.contains("User:" + entity.at("user").value_or("")) ||
            kept.quotas.contains(entity)) {
            continue;
        }
        auto& quota = rights.quotas.emplace_back(QuotaChange{.entity = entity, .changes = {}});
        for (const auto& [name, amount] : limits) {
            quota.changes.push_back({.name = name, .value = {}});
        }
    }
    return rights;
}

}  // namespace ballast::guard
