// Reads and changes the log levels of a running broker.
#pragma once

#include <vector>

#include "coordinator/admin/admin_route.hpp"

namespace ballast {

std::vector<AdminRoute> log_level_routes();

}  // namespace ballast
