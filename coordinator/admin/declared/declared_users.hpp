// The credentials of declared users. All calls block.
#pragma once

#include "common/cluster/revocations.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/kafka_admin.hpp"

namespace ballast {

// These implement the calls of KafkaAdmin for users.
Result<UserState> read_declared_user(const AdminCluster& cluster,
                                     const document::Document& document,
                                     const document::DeclaredUser& user,
                                     const std::set<std::string>& logins,
                                     const Revocations& revoked);
Outcomes validate_declared_users(const AdminCluster& cluster, const document::Document& document,
                                 const std::vector<DeclaredUserChange>& users);
Outcomes change_declared_users(const AdminCluster& cluster, const document::Document& document,
                               const std::vector<DeclaredUserChange>& users);

// The fingerprints of the passwords that a password file could bring back after a rotation or
// a deletion.
std::vector<std::string> replaced_fingerprints(const ClusterFolder& folder,
                                               const guard::UserChange& change);

}  // namespace ballast
