// The logs and events of a node, streamed from its agent through the coordinator.
#pragma once

#include <vector>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_log_rows(ApiParts& parts);

}  // namespace ballast::coordinator
