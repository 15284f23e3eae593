// What has to be so before the next step to a new authority, so that it shuts nobody out.
#pragma once

#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"
#include "coordinator/pki/authorities.hpp"

namespace ballast::cli {

// Errors: refused, with who would be shut out; io.
Result<void> check_authority_step(const ClusterFolder& folder,
                                  const std::vector<NodeIdentity>& nodes);

// What was done, and what comes next.
std::string in_words(AuthorityStep step, const ClusterFolder& folder);

}  // namespace ballast::cli
