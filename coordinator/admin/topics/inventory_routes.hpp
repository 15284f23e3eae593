// The routes that export and import topics, configs, quotas and ACLs. topic_routes() includes them.
#pragma once

#include <vector>

#include "coordinator/admin/admin_route.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast {

std::vector<AdminRoute> inventory_routes();

// Both block. Errors: as ask_any_broker().
Result<coordinator::Inventory> read_cluster_inventory(const AdminCluster& cluster);

}  // namespace ballast
