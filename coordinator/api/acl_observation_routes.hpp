// The routes of `acl missing`.
#pragma once

#include <vector>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_acl_observation_rows(ApiParts& parts);

}  // namespace ballast::coordinator
