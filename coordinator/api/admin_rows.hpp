// Serves the administrative routes of coordinator/admin, and records each change as an event.
#pragma once

#include <vector>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_admin_rows(ApiParts& parts);

}  // namespace ballast::coordinator
