// `ballast coordinator adopt`: an operator decides which desired state is the current one.
#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include "common/agent_api/at_once.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/up/offline_change.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/helm_release.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::cli {
namespace {

// The stopped nodes of a cluster on this host are read from their volumes.
coordinator::NodeStates collect_node_states(const ChosenNodes& cluster,
                                            const agent_api::Agents& agents) {
    if (!runs_elsewhere(cluster.folder)) {
        return coordinator::read_node_states(cluster.folder);
    }
    auto answers = agent_api::ask_each<DesiredState>(
        agents, cluster.nodes, [](agent_api::Agent& agent, std::size_t /*index*/) {
            return agent_api::ask_desired_state(agent, agent_api::kCommandLimit);
        });
    coordinator::NodeStates states;
    for (std::size_t i = 0; i < answers.size(); ++i) {
        add_node_state(states, cluster.nodes[i].name, std::move(answers[i]));
    }
    return states;
}

Result<int> coordinator_generation(const ClusterFolder& folder, const ClusterChoice& choice) {
    if (!runs_elsewhere(folder)) {
        TRY(const auto revisions, read_revisions(folder));
        return revisions.back().number;
    }
    TRY(const auto answer, get<api::Revisions>(choice, "/v1/revisions"));
    return answer.revisions.empty() ? 0 : static_cast<int>(answer.revisions.front().number);
}

// The coordinator and `up` adopt whatever has the highest generation, so one node that has it is
// enough.
Result<void> send_adopted_state(const ChosenNodes& cluster, const agent_api::Agents& agents,
                                const DesiredState& state) {
    auto answers = agent_api::ask_each<void>(
        agents, cluster.nodes, [&](agent_api::Agent& agent, std::size_t /*index*/) {
            return agent_api::tell_desired_state(agent, state, agent_api::kCommandLimit);
        });
    for (std::size_t i = 0; i < answers.size(); ++i) {
        if (!answers[i] && !runs_elsewhere(cluster.folder)) {
            answers[i] = store_desired_state(cluster.folder.node(cluster.nodes[i].name), state);
        }
    }
    return std::ranges::any_of(answers, &Result<void>::has_value) ? Result<void>()
                                                                  : answers.front();
}

Result<int> run_adopt(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY_VOID(find_nodes(choice, {read.argument()}));
    TRY(const auto cluster, find_nodes(choice, {}));
    TRY(const int own, coordinator_generation(cluster.folder, choice));
    TRY(const auto agents, agents_of(cluster.folder));
    const auto states = collect_node_states(cluster, agents);
    const auto chosen = states.find(read.argument());
    if (chosen == states.end()) {
        return fail(
            ErrorKind::unreachable,
            fmt::format("cannot read the configuration of {}; start the node", read.argument()));
    }
    const auto change = change_on_nodes(states, chosen->second.document);
    for (const auto& difference : change.differences) {
        terminal.write("for other nodes, this changes " + with_risks(difference) + "\n");
    }
    TRY_VOID(confirm_offline_change(
        change, change.differences.empty() ? "" : "Other nodes have another configuration.",
        read_consent(read), terminal));
    auto state = chosen->second.state;
    state.generation = std::max(own, newest_generation(states)) + 1;
    TRY_VOID(send_adopted_state(cluster, agents, state));
    terminal.result()["node"] = read.argument();
    terminal.result()["number"] = state.generation;
    terminal.write(
        fmt::format("the configuration and members of {} are now revision {}; the coordinator "
                    "adopts it within seconds, or at its next start\n",
                    read.argument(), state.generation));
    return kExitDone;
}

}  // namespace

std::vector<CommandSpec> adopt_rows() {
    return {with_consents(
        {.path = "coordinator adopt",
         .run = run_adopt,
         .summary = "Continue with a node's configuration and members",
         .text = "Resolves a STATE_CONFLICT, in which Ballast cannot tell whether the coordinator "
                 "or a node has the newer cluster configuration. The command restarts nothing. "
                 "Afterwards, `ballast diff` shows the nodes that run another configuration.",
         .arguments = {{.value = value(ValueKind::node, "NODE"),
                        .help = "The node that has the right configuration"}},
         .options = {result_output()},
         .examples = {{"ballast coordinator adopt kafka-0", "Continue with the state of kafka-0"}},
         .exit_codes = {{0, "the node's state is the newest one"},
                        {1, "the cluster or the node does not exist"},
                        {3, "the node or the coordinator is unreachable"},
                        {4, "the change was not confirmed, or the cluster runs in Kubernetes"}}},
        {Risk::loss, Risk::less_security})};
}

}  // namespace ballast::cli
