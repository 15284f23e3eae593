#include "coordinator/admin/declared/dropped_users.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/entry_marks.hpp"
#include "coordinator/guard/acl_checks.hpp"

namespace ballast {

void remember_users(AppliedRecord& record, const document::Declarations& declared) {
    for (const auto& user : declared.users) {
        // Ballast itself adds and removes the entry of a strict cluster's administrator.
        const document::DeclaredUser implied{.name = document::kAdministrator,
                                             .listener = user.listener};
        if (user == implied || record.deleted.contains("user " + user.name)) {
            record.users.erase(user.name);
        } else if (!user.is_deleted) {
            record.users.insert(user.name);
        }
    }
}

std::set<std::string> read_dropped_users(KafkaAdmin& kafka, const AppliedRecord& record,
                                         const document::Declarations& declared,
                                         const coordinator::Inventory& present) {
    auto dropped = record.users;
    for (const auto& user : declared.users) {
        dropped.erase(user.name);
    }
    if (dropped.empty()) {
        return dropped;
    }
    // The list `acls` decides about the rights of a principal that it still names.
    const auto managed = declared_acls(declared).principals;
    std::set<std::string> allowed;
    for (const auto& acl : present.acls.value_or(std::set<kafka::Acl>())) {
        if (!is_deny(acl) && !managed.contains(acl.principal)) {
            allowed.insert(acl.principal);
        }
    }
    std::erase_if(dropped, [&](const std::string& name) {
        const auto found = document::is_plain_user_name(name)
                               ? kafka.read_user({.name = name, .is_deleted = true}, present.logins)
                               : UserState{};
        return found && !found->exists && !allowed.contains("User:" + name);
    });
    return dropped;
}

std::string settle_dropped_users(AppliedRecord& record, const document::Declarations& declared,
                                 const std::set<std::string>& dropped, bool is_new_file) {
    const auto listed = to_set(declared.users, &document::DeclaredUser::name);
    const std::vector names(dropped.begin(), dropped.end());
    const auto code =
        document::kAccessMark +
        unused_code(record, document::kAccessMark, {.key = "undeclared", .to = join(names, "\n")});
    const bool is_settled = names.empty() || (is_new_file && access_marks(declared).contains(code));
    std::erase_if(record.users, [&](const std::string& name) {
        return !listed.contains(name) && (is_settled || !dropped.contains(name));
    });
    if (is_settled) {
        return {};
    }
    return fmt::format(
        "these users are no longer declared but still have access: {}. To end it, declare each as "
        "`{{name: NAME, delete: true}}`, or run `ballast user delete NAME`. To keep all of them "
        "unmanaged, add the code {} to the top-level key confirmAccess",
        summary_of(names), code);
}

}  // namespace ballast
