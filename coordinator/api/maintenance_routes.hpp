// Starts and ends the maintenance of a host, for an operator or for that host itself.
#pragma once

#include <vector>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_maintenance_rows(ApiParts& parts);

}  // namespace ballast::coordinator
