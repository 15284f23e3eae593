// Collects the facts for a change of the Kafka version from the running cluster.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <string>
#include <vector>

#include "coordinator/plan/changes/version_check.hpp"
#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

// True if the feature levels are beyond what the Kafka of `to` can read, or cannot be determined.
// While no broker serves, they are read from the controllers' disks.
boost::asio::awaitable<bool> is_upgrade_finalized(GateParts& parts, document::Document to);

// An upgrade is refused if the topic configurations cannot be read. A downgrade is not, because it
// may be what brings the brokers back.
boost::asio::awaitable<VersionCheck> check_running_cluster(GateParts& parts,
                                                           document::Document from,
                                                           document::Document to);

// One sentence for each client that the brokers see and that Kafka 4 would cut off, and for each
// serving broker that does not say. It is empty for any other change.
boost::asio::awaitable<guard::Effects> find_clients_cut_off(GateParts& parts,
                                                            document::Document from,
                                                            document::Document to);

// The result is empty unless the roll upgrades an attached cluster. Errors: invalid, unreachable.
boost::asio::awaitable<Result<UpgradeCheck>> check_upgrade_roll(GateParts& parts,
                                                                RollOptions options);
// Lets such a roll restart the nodes that still need it, unless a check refuses it.
boost::asio::awaitable<Gated<OperationRequest>> settle_upgrade_roll(GateParts& parts,
                                                                    OperationRequest request);
// One line for each group of nodes that lacks this version. Nodes that do not answer are left out:
// each node checks again before it stops.
boost::asio::awaitable<std::vector<std::string>> find_missing_installations(GateParts& parts,
                                                                            std::string version);

}  // namespace ballast::coordinator
