// Sends an administrative request to the coordinator. Only if that is absent, the CLI says so, runs
// the same handler itself and talks to the agents directly.
#pragma once

#include <json/value.h>

#include <map>
#include <string>

#include "common/base/result.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"

namespace ballast::cli {

struct AdminCall {
    std::string method = "GET";
    std::string path;  // not percent-encoded
    std::map<std::string, std::string> query = {};
    Json::Value body = {};  // null if there is none
};

// A change is never sent twice. Errors: those of find_cluster(), of the route, and unreachable if
// the coordinator is busy or slow, or if it is absent and only it can serve the route.
Result<Json::Value> call_admin(const ClusterChoice& choice, const AdminCall& call);

// The cluster as the CLI's own directory describes it, for direct access to the agents.
Result<AdminCluster> direct_cluster(const ClusterChoice& choice);

}  // namespace ballast::cli
