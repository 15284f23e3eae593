// Collects the support bundle of a whole cluster.
#pragma once

#include <json/value.h>

#include <functional>
#include <string>
#include <vector>

#include "coordinator/admin/support/collect.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Sends a GET request for this path to the coordinator.
using AskCoordinator = std::function<Result<Json::Value>(const std::string& path)>;

// Adds the directory "coordinator" and one directory for each node. Returns the names of those that
// were unreachable; their local files are still added. Stops early if the user interrupts it.
std::vector<std::string> collect_cluster_support(const ClusterFolder& folder,
                                                 const AskCoordinator& ask,
                                                 const std::vector<SupportSources>& nodes,
                                                 Bundle& bundle,
                                                 LogSource* coordinator_events = nullptr);

struct BundleOrder {
    ClusterFolder folder;
    std::vector<NodeIdentity> nodes;
    std::vector<std::string> secrets;
    AskCoordinator ask;  // empty for the bundle of a single node, without the coordinator
    agent_api::Agents agents;
    LogSource& logs;
    LogSource& events;
    LogSource* coordinator_events = nullptr;  // for when its files are on another host
    // Waits, and returns true from the moment at which collecting has to stop.
    std::function<bool(std::chrono::milliseconds)> pause;
    Error stopped;                    // the result in that case
    std::filesystem::path file = {};  // by default named after the cluster, the node and the time
    std::size_t tail = Bundle::kTail;
    int entries = kBundleEntries;
};

struct WrittenBundle {
    std::filesystem::path file;
    std::vector<std::string> unreachable;
};

// Errors: not_found (there are no nodes), refused (the file exists), io, and `order.stopped`.
Result<WrittenBundle> write_support_bundle(const BundleOrder& order);

// The secrets of all nodes, the inter-broker password and the coordinator's tokens. Any node's log
// can contain the secret of another node, so one mask gets them all.
std::vector<std::string> read_cluster_secrets(const ClusterFolder& folder,
                                              const std::vector<NodeIdentity>& nodes);

}  // namespace ballast
