// How programs of this machine reach a cluster's brokers: by the port for clients where that is
// open to everybody, else as a broker does.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/kafka/producer.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

struct BrokerAccess {
    std::string bootstrap;  // empty: there is no broker
    kafka::ClientSettings settings;
};

// Errors: refused, where clients log in and this machine has no key to the cluster; io, invalid.
Result<BrokerAccess> broker_access(const ClusterFolder& folder,
                                   const std::vector<NodeIdentity>& nodes);

// The settings as Java's clients have them in a file; it may hold a password.
std::string java_properties(const kafka::ClientSettings& settings);

}  // namespace ballast::cli
