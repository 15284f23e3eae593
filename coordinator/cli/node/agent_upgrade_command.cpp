#include <fmt/format.h>
#include <json/value.h>
#include <unistd.h>

#include <algorithm>
#include <map>

#include "common/agent_api/at_once.hpp"
#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/node/agent_upgrade.hpp"
#include "coordinator/cli/node/node_result.hpp"
#include "coordinator/cli/node/several_nodes.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

constexpr std::size_t kLargestBinary = std::size_t{1} << 30U;

Result<UpgradeRequest> request_of(const Reader& read) {
    const std::filesystem::path given = read.text("binary").value_or("");
    std::error_code error;
    const auto binary = std::filesystem::canonical(given, error);
    if (error) {
        return fail(ErrorKind::not_found, fmt::format("{}: {}", given.string(), error.message()));
    }
    if (!std::filesystem::is_regular_file(binary, error) || ::access(binary.c_str(), X_OK) != 0) {
        return fail(
            ErrorKind::not_found,
            binary.string() + " is not an executable file, or you lack permission to run it");
    }
    TRY(const std::string content, read_file(binary, kLargestBinary));
    return UpgradeRequest{.binary = binary.string(),
                          .sha256 = sha256_hex(content),
                          .timeout = read.duration("timeout"),
                          .reason = read.text("reason").value_or(UpgradeRequest{}.reason)};
}

// What each node says of itself; one that says nothing is all empty.
std::map<std::string, agent_api::NodeReport> reports_by_name(
    const agent_api::Agents& agents, const std::vector<NodeIdentity>& nodes) {
    const auto reports = agent_api::ask_nodes(agents, nodes);
    std::map<std::string, agent_api::NodeReport> found;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        found[nodes[i].name] = reports[i].value_or(agent_api::NodeReport{});
    }
    return found;
}

std::optional<int> upgrade_by_coordinator(const UpgradeRequest& request, bool waits,
                                          const ChosenNodes& chosen, const ClusterChoice& choice,
                                          const agent_api::Agents& agents, Terminal& terminal) {
    Json::Value body;
    body["kind"] = "agent-upgrade";
    body["reason"] = request.reason;
    body["binary"] = request.binary;
    body["sha256"] = request.sha256;
    body["progress_deadline_seconds"] =
        Json::Int64{std::chrono::ceil<std::chrono::seconds>(request.timeout).count()};
    for (const auto& node : chosen.nodes) {
        body["nodes"].append(node.name);
    }
    const auto before = reports_by_name(agents, chosen.nodes);
    const auto line = [&](const std::string& name, SteadyTime::duration took) {
        const auto node = std::ranges::find(chosen.nodes, name, &NodeIdentity::name);
        const UpgradeOutcome outcome{.before = before.at(name),
                                     .after = reports_by_name(agents, {*node}).at(name),
                                     .took = took};
        record_node(terminal,
                    {.name = name, .state = outcome.after.state, .message = describe(outcome)});
        return upgraded_line(terminal, name, outcome);
    };
    // The timeout is per node. The extra one lets the coordinator report a stuck node first.
    const auto most = request.timeout * (std::ssize(chosen.nodes) + 1);
    return have_done(choice,
                     {.request = body,
                      .waiting = {.choice = waits, .deadline = {.timeout = most}},
                      .line = line},
                     terminal);
}

int run_agent_upgrade(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto chosen = find_nodes(choice, read.all_arguments());
    if (!chosen) {
        return report_error(terminal, chosen.error());
    }
    const auto request = request_of(read);
    if (!request) {
        return report_error(terminal, request.error());
    }
    const auto agents = agents_of(chosen->folder);
    if (!agents) {
        return report_error(terminal, agents.error());
    }
    // One is told directly, whatever the coordinator does, but only a coordinator needs no waiting.
    if (const bool waits = !read.flag("no-wait"); chosen->nodes.size() > 1 || !waits) {
        if (const auto code =
                upgrade_by_coordinator(*request, waits, *chosen, choice, *agents, terminal)) {
            return *code;
        }
    }
    const SystemClock clock;
    InterruptWait interrupts;
    const UpgradePorts ports{.agents = *agents, .clock = clock, .pause = [&](auto time) {
                                 return interrupts.wait(time);
                             }};
    return upgrade_agents(ports, *request, chosen->nodes, terminal);
}

CommandSpec agent_upgrade_spec() {
    return {
        .path = "agent upgrade",
        .run = run_agent_upgrade,
        .summary = "Upgrade the agents without restarting Kafka",
        .text =
            "Replaces the ballast-agent binary on one node at a time while the JVMs keep running. "
            "Without node names, it upgrades all nodes. Each node's ballast-init verifies the "
            "file's SHA-256, starts the new agent, and rolls back to the previous agent if the new "
            "one fails to start. The command stops at the first failure and leaves the remaining "
            "nodes unchanged.\nSeveral nodes are upgraded by a coordinator operation (see `ballast "
            "operations`). Ctrl-C stops the wait, not the operation.",
        .arguments = {any_nodes()},
        .options = {{.name = "binary",
                     .value = value(ValueKind::file, "PATH"),
                     .help = "Path of the new ballast-agent binary on the nodes' host",
                     .required = true},
                    result_output()},
        .operation = OperationSpec{.waits = Waits::by_default,
                                   .timeout = "60s",
                                   .timeout_help = "How long to wait for each new agent"},
        .examples = {{"ballast agent upgrade --binary ./ballast-agent",
                      "Upgrade the agents of all nodes"},
                     {"ballast agent upgrade kafka-0 --binary ./ballast-agent",
                      "Try the new agent on one node first"}},
        .exit_codes = {
            {0, "all selected agents were upgraded"},
            {1, "a node rolled back to the previous agent, or the node or file does not exist"},
            {3, "an agent is not responding"},
            {4, "the request was refused; the error includes a code, such as ON_HOLD"},
            {5, "a new agent was not ready before the timeout"}}};
}

}  // namespace

std::vector<CommandSpec> agent_upgrade_rows() {
    return {agent_upgrade_spec()};
}

}  // namespace ballast::cli
