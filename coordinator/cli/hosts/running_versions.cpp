#include "coordinator/cli/hosts/running_versions.hpp"

#include "common/agent_api/at_once.hpp"
#include "common/base/display_width.hpp"
#include "common/base/version.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast::cli {

Result<Json::Value> ask_cluster(const ClusterFolder& folder, http::ClientRequest request) {
    TRY(const auto coordinator, find_coordinator(folder));
    return ask_coordinator(coordinator, std::move(request));
}

// Only the first release does not report its version.
Result<RunningCoordinator> running_coordinator(const ClusterFolder& folder) {
    TRY(const auto health, ask_cluster(folder, {.target = "/v1/health"}));
    return RunningCoordinator{health.get("coordinator_version", "0.1.0").asString(),
                              health["coordinator_sha256"].asString()};
}

Result<void> check_not_newer(const std::string& program, const std::string& runs) {
    return is_newer_version(runs, version())
               ? std::unexpected(downgrade_refusal(program + " runs", runs, "update"))
               : Result<void>();
}

// Any of these may be down, so all are asked before anything changes.
Result<void> check_no_downgrade(const ClusterFolder& folder) {
    if (const auto running = running_coordinator(folder)) {
        TRY_VOID(check_not_newer("the coordinator", running->version));
    }
    TRY_VOID(check_not_downgraded(folder, "update"));
    const auto hosts = ask_cluster(folder, {.target = "/v1/hosts"}).value_or(Json::Value());
    for (const auto& host : hosts["hosts"]) {
        TRY_VOID(check_not_newer("the host service of " + printable(host["name"].asString()),
                                 host["ballast"]["running"].asString()));
    }
    const auto members = parse_cluster_nodes(hosts["members"].asString());
    const auto nodes = members ? node_identities(*members) : current_nodes(folder);
    if (const auto agents = operator_agents(folder); agents && nodes) {
        for (const auto& report : agent_api::ask_nodes(*agents, *nodes)) {
            TRY_VOID(report
                         ? check_not_newer("the agent of " + report->name, report->versions.agent)
                         : Result<void>());
        }
    }
    return {};
}

}  // namespace ballast::cli
