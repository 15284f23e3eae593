// The declarations and their record in a cluster directory.
#pragma once

#include <memory>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast {

enum class StoreUse : std::uint8_t { reads, changes };

// For changes, it waits up to 45 s for a lock, which it holds until it is destroyed. Open it before
// lock_state(). The cluster outlives it. Errors: timed_out, io.
Result<std::unique_ptr<DeclarationStore>> open_declarations(const AdminCluster& cluster,
                                                            StoreUse use);

// The same, but it returns null if the cluster has never had declarations, and the caller changes
// no ACL or user. Errors also: unreachable, if only a coordinator on another host has them.
Result<std::unique_ptr<DeclarationStore>> open_used_declarations(const AdminCluster& cluster,
                                                                 StoreUse use,
                                                                 bool changes_access = false);

// As submit_declarations(), unless exactly these are stored already: a boot script passes the same
// file at every start.
Result<void> submit_if_changed(const ClusterFolder& folder, const document::Declarations& wanted);

// Changed values count as a newly applied file. Errors: as open_declarations().
Result<void> store_chart_declarations(const AdminCluster& cluster,
                                      const document::Declarations& declared, ChartValues values);

// Errors: refused (DECLARED) if the coordinator would create the topic or user again.
Result<void> check_topic_not_declared(const ClusterFolder& folder, const std::string& name);
Result<void> check_user_not_declared(const ClusterFolder& folder, const std::string& name);

}  // namespace ballast
