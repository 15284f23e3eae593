// The routes that preview and delete the oldest records of a topic.
#pragma once

#include "coordinator/admin/admin_route.hpp"

namespace ballast {

std::vector<AdminRoute> truncation_routes();

}  // namespace ballast
