// Compares the coordinator's desired state and placement with those on the nodes. It sends a newer
// state to the nodes, adopts a newer one from them, and cancels operations with an outdated base.
#pragma once

#include "coordinator/operations/runner/operation_runner.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

struct StateKeeperParts {
    UpkeepParts upkeep;
    OperationRunner& operations;
    ClusterFolder folder;
    std::string address;  // of this coordinator
    std::function<void(const std::string& why)> restart;
};

// Until its first comparison, this is the doubt in the view.
Error state_not_compared();

// Runs for as long as the event loop. It is not used in Kubernetes.
boost::asio::awaitable<void> keep_state(StateKeeperParts parts);

}  // namespace ballast::coordinator
