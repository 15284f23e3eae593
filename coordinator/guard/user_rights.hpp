// What the deletion of a user does to ACLs and quotas. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/guard/changes.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast::guard {

// A super user, so an ACL for it grants nothing.
inline constexpr const char* kPlaceholderPrincipal = "User:ballast-agent";

struct UserRights {
    // Removes the user's allow ACLs. If that would open a resource to everyone, it first adds an
    // ACL for kPlaceholderPrincipal there.
    AclChange acls;
    std::vector<QuotaChange> quotas;
    bool has_deny_acls = false;  // They stay, because they may limit a grant to everyone.

    bool empty() const { return acls.removed.empty() && quotas.empty(); }
};

// The ACLs and the quota entities in `kept` stay.
UserRights rights_to_remove(const std::string& user, const coordinator::Inventory& present,
                            const document::Document& document,
                            const coordinator::Inventory& kept = {});

// The same for users that go together.
UserRights rights_to_remove_all(const std::vector<std::string>& users,
                                const coordinator::Inventory& present,
                                const document::Document& document,
                                const coordinator::Inventory& kept = {});

}  // namespace ballast::guard
