// The last step of removing brokers, after they have stopped and before their data is put aside.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// The code of an error: a topic was created after the brokers had been emptied.
inline constexpr const char* kBrokerNotEmpty = "BROKER_NOT_EMPTY";

// The names of the brokers that hold no replica, apart from the canary's. Empty if no broker holds
// one, because a rebalance would then move nothing. Errors: those of the brokers.
Result<std::vector<std::string>> unused_brokers(const document::Document& present,
                                                const ClusterChoice& choice);

// Proves by Kafka's metadata that the brokers which only `present` has hold no replica, and
// unregisters them in KRaft mode. Errors: refused (kBrokerNotEmpty), and those of the brokers.
Result<void> release_stopped_brokers(const document::Document& present,
                                     const document::Document& after, const ClusterChoice& choice,
                                     Terminal& terminal);

}  // namespace ballast::cli
