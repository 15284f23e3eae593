// How programs of this machine reach a cluster's brokers: by the port for clients where that is
// open to everybody, else as a broker does.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/result.hpp"
#include "common/kafka/producer.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"

namespace ballast::cli {

struct BrokerAccess {
    std::string bootstrap;  // empty: there is no broker
    kafka::ClientSettings settings;
};

// As find_nodes(), but --dir may also name the installation on one of the cluster's hosts, which
// needs no coordinator. That host's own nodes then come first.
Result<ChosenNodes> find_nodes_for_client(const ClusterChoice& choice);

// Who the program is where the port for clients is open, but the cluster has ACLs.
enum class OnOpenPort : std::uint8_t { anonymous, broker_if_possible };

// Errors: refused, where clients log in and this machine has no key to the cluster.
Result<BrokerAccess> broker_access(const ClusterChoice& choice, const ChosenNodes& cluster,
                                   OnOpenPort on_open_port = OnOpenPort::anonymous);

// The settings as Java's clients have them in a file; it may hold a password.
std::string java_properties(const kafka::ClientSettings& settings);

// The path of that file, which is only in memory, and which child processes can read too. It is
// empty if no settings are needed. Errors: io.
Result<std::string> properties_in_memory(const BrokerAccess& access);

}  // namespace ballast::cli
