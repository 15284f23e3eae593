// Reviews a change of the cluster configuration against facts that only the running cluster has.
#pragma once

#include <string>
#include <vector>

#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

// The new settings that contradict the cluster's topics or directories. A fact that cannot be read
// refuses nothing, because the change may be what brings the brokers back.
boost::asio::awaitable<std::vector<Blocker>> find_cluster_conflicts(GateParts& parts,
                                                                    document::Document from,
                                                                    document::Document to);

// Kafka clears all eligible leader replicas when the cluster's min.insync.replicas changes. While
// partitions are offline, that makes the difference a loss.
boost::asio::awaitable<void> judge_eligible_leaders(GateParts& parts, DocumentChange& change);

// What the change does to the clients that are connected now. `declared` is the text of the
// declarations that come with it, if any do.
boost::asio::awaitable<guard::Effects> find_client_effects(GateParts& parts,
                                                           document::Document from,
                                                           document::Document to,
                                                           std::optional<std::string> declared);

// As principal_notes(). It asks a broker only if principals can change.
boost::asio::awaitable<std::vector<std::string>> find_principal_notes(GateParts& parts,
                                                                      document::Document from,
                                                                      document::Document to);

}  // namespace ballast::coordinator
