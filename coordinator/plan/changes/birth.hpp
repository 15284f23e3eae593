// Whether the nodes of a role may begin without data: once, and only when all of them are there, so
// that none with records is forgotten. Pure.
#pragma once

#include "common/base/result.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// False: it has served before. Errors: refused (BIRTH_UNKNOWN), with the servers that do not say.
Result<bool> judge_birth(const ClusterView& view, Role role);

}  // namespace ballast::coordinator
