// Plans and checks a rebalance.
#pragma once

#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

// By all facts, for which it waits a few seconds.
boost::asio::awaitable<RebalancePlan> plan_rebalance_now(GateParts& parts,
                                                         RebalanceOptions options);

// With the moves that it takes now, or why there are none.
boost::asio::awaitable<Gated<OperationRequest>> settle_rebalance(GateParts& parts,
                                                                 OperationRequest wanted);

// Says why the directory is still in use after its partitions have moved. It is empty if it is not.
boost::asio::awaitable<std::string> warn_about_log_dir(GateParts& parts, std::string dir);

// Keeps the declarations from undoing or repeating the replication factors that this operation
// changes.
boost::asio::awaitable<void> record_replication_factors(GateParts& parts, const Operation& begun);

guard::Effects fewer_replicas_effects(const RebalancePlan& plan);

}  // namespace ballast::coordinator
