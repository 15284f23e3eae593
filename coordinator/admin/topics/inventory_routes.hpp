// The routes that export and import topics, configs, quotas and ACLs. topic_routes() includes them.
#pragma once

#include <vector>

#include "coordinator/admin/admin_route.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast {

std::vector<AdminRoute> inventory_routes();

}  // namespace ballast
