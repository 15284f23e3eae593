// The routes that stop and start a node.
#pragma once

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_node_rows(ApiParts& parts);

}  // namespace ballast::coordinator
