#include "coordinator/cli/hosts/running_versions.hpp"

#include <functional>

#include "common/agent_api/at_once.hpp"
#include "common/base/display_width.hpp"
#include "common/base/version.hpp"
#include "common/cluster/version_floor.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast::cli {

Result<RunningCoordinator> running_coordinator(const ClusterFolder& folder) {
    TRY(const auto health, ask_cluster(folder, {.target = "/v1/health"}));
    return RunningCoordinator{coordinator_version(health), health["coordinator_sha256"].asString()};
}

Result<void> check_not_newer(const std::string& program, const std::string& runs) {
    return is_newer_version(runs, version())
               ? std::unexpected(downgrade_refusal(program + " runs", runs, "update"))
               : Result<void>();
}

namespace {

using VersionCheck =
    std::function<Result<void>(const std::string& program, const std::string& runs)>;

// Any of these may be down, so all are asked before anything changes.
Result<void> check_running_programs(const ClusterFolder& folder, const VersionCheck& check,
                                    bool trusts_old_reports) {
    if (const auto running = running_coordinator(folder)) {
        TRY_VOID(check("the coordinator", running->version));
    }
    const auto hosts = ask_cluster(folder, {.target = "/v1/hosts"}).value_or(Json::Value());
    for (const auto& host : hosts["hosts"]) {
        if (trusts_old_reports || host["problem"] == "") {
            TRY_VOID(check("the host service of " + printable(host["name"].asString()),
                           host["ballast"]["running"].asString()));
        }
    }
    const auto members = parse_cluster_nodes(hosts["members"].asString());
    const auto nodes = members ? node_identities(*members) : current_nodes(folder);
    if (const auto agents = operator_agents(folder); agents && nodes) {
        for (const auto& report : agent_api::ask_nodes(*agents, *nodes)) {
            TRY_VOID(report ? check("the agent of " + report->name, report->versions.agent)
                            : Result<void>());
        }
    }
    return {};
}

}  // namespace

Result<void> check_no_downgrade(const ClusterFolder& folder) {
    TRY_VOID(check_running_programs(folder, check_not_newer, true));
    return check_not_downgraded(folder, "update");
}

Result<void> check_none_too_old(const ClusterFolder& folder) {
    const auto deployment = site_of(folder).deployment;
    const auto check = [&](const auto& program, const auto& runs) {
        return check_version_floor(program, runs, deployment);
    };
    // A host that is down cannot be upgraded, and must not keep the others from it.
    return check_running_programs(folder, check, false);
}

}  // namespace ballast::cli
