// The identities of the nodes that join a running cluster on this host, and whether it has room.
#pragma once

#include <vector>

#include "common/base/result.hpp"
#include "common/jvm_options/variables.hpp"
#include "coordinator/platform/node_platform.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// All members after the change. They use the same directories as the present ones. Errors: refused
// (Kafka or Java is missing), io.
Result<std::vector<NodeIdentity>> lay_out_members(const ClusterFolder& folder,
                                                  const MemberChange& change);

// The preflight of `ballast up` for those of `members` that the present configuration lacks.
// Errors: refused, with every problem.
Result<void> check_room(const ClusterFolder& folder, const document::Document& present,
                        const document::Document& wanted, const std::vector<NodeIdentity>& members);

// The JVM variables that `ballast up` gave to the first present node of this role.
Variables inherited_variables(const ClusterFolder& folder, const document::Document& present,
                              Role role);

}  // namespace ballast::coordinator
