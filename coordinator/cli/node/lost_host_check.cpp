#include <fmt/format.h>

#include "common/agent_api/at_once.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/node/lost_host.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"

namespace ballast::cli {
namespace {

// Why the node's volumes may hold the last copy of something. It is empty if they do not.
Result<std::string> why_volumes_are_needed(const NodeIdentity& node, const ClusterChoice& choice) {
    TRY(const auto cluster, ask(choice, {.target = "/v1/cluster"}));
    const auto has_majority = [&](const char* members) {
        const auto& quorum = cluster[members];
        return !quorum["leader"].isNull() && quorum["leader"] != node.name &&
               2 * quorum["serving"].asInt() > quorum["wanted"].asInt();
    };
    if (!(node.role != Role::zookeeper && has_majority("controllers")) &&
        !(node.role != Role::controller && has_majority("zookeeper"))) {
        return fmt::format(
            "the quorum is not known to have a leader, so the volumes of {} may hold the last copy "
            "of some data",
            node.name);
    }
    if (node.role != Role::kafka) {
        return "";
    }
    TRY(const auto plan,
        plan_staged(api::write(api::ReplaceNodeRequest{.node = node.name}), choice));
    if (!plan.details.data_loss.is_set()) {
        TRY_VOID(check_staged_plan(plan));
    }
    return *plan.details.data_loss ? fmt::format("{} was the last in-sync replica of\n{}",
                                                 node.name, *plan.details.partitions)
                                   : "";
}

}  // namespace

Result<void> check_lost_host(const LostHost& lost, const ClusterChoice& choice,
                             Terminal& terminal) {
    TRY(const auto cluster, direct_cluster(choice));
    const auto release = release_of(choice);
    if (!release) {
        return fail(
            ErrorKind::refused,
            "--lost-host applies only to clusters in Kubernetes; repeat the command without it");
    }
    if (!lost.dry_run) {
        return fail(ErrorKind::refused,
                    fmt::format("the coordinator's pod may not delete volume claims; on a machine "
                                "that has kubectl, run `ballast context add {0} --kubernetes -n "
                                "{1}`, and repeat this command with --name {0}",
                                cluster.name, release->name_space));
    }
    TRY(const auto nodes, choose_nodes(cluster.nodes, {lost.node}));
    const auto& node = nodes.front();
    if (agent_api::ask_nodes(cluster.agents, nodes).front()) {
        return fail(ErrorKind::refused,
                    fmt::format("the agent of {0} responds, so its machine is not lost; see "
                                "`ballast node show {0}`",
                                node.name),
                    "AGENT_RESPONDS");
    }
    TRY(const auto risk, why_volumes_are_needed(node, choice));
    if (!risk.empty() && !lost.accepts_loss) {
        return fail(
            ErrorKind::refused,
            fmt::format("{}\nbring {} back if you can, or repeat this command with --accept-loss",
                        risk, lost.host),
            "MAY_LOSE_RECORDS");
    }
    auto& result = terminal.result();
    result["node"] = node.name;
    result["pod"] = host_of(node.address);
    result["data_loss"] = !risk.empty();
    result["risk"] = risk;
    return {};
}

}  // namespace ballast::cli
