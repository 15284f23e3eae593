// Gives declared users their credentials.
#pragma once

#include <set>
#include <string>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/declared/applied_record.hpp"

namespace ballast {

// Issues what the user lacks, and a new certificate if its own expires soon or is of an earlier CA.
// A password changes only if the user's password file does. `logins` are those of the inventory.
// Blocks.
void apply_declared_user(const AdminCluster& cluster, const document::Document& document,
                         const document::DeclaredUser& user, const std::set<std::string>& logins,
                         DeclarationReport& report);

// False if there is no such user. Blocks. Errors: as UserAccounts::remove().
Result<bool> delete_declared_user(const AdminCluster& cluster, const std::string& name);

}  // namespace ballast
