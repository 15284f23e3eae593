#include <fmt/format.h>
#include <json/value.h>

#include "common/agent_api/at_once.hpp"
#include "common/base/json.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/node/node_page.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/status/status_output.hpp"
#include "coordinator/cli/status/system_inits.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

// What is seen of the processes of a node whose agent tells nothing.
NodeStatus silent_node(const NodeIdentity& node, const ClusterFolder& folder,
                       const Result<agent_api::NodeReport>& report, const InitSighting& init) {
    auto status = node_status(node, report, init);
    if (status.pid == 0) {
        const auto jvm = SystemProcesses().find_jvm(folder.node(node.name));
        status.pid = jvm ? jvm->process.pid : 0;
    }
    return status;
}

std::string next_step(const NodeIdentity& node, const ClusterFolder& folder,
                      const InitSighting& init) {
    if (const auto release = read_release(folder).value_or(std::nullopt)) {
        return fmt::format("run `kubectl describe pod {} -n {}` to check its pod",
                           host_of(node.address), release->name_space);
    }
    return init.lives ? "`ballast events` and `ballast logs` can still read the node's files; "
                        "ballast-init restarts a crashed agent automatically"
                      : remedy(folder, Remedy::start_node) +
                            (runs_elsewhere(folder)
                                 ? ""
                                 : "; `ballast events` can still read the node's files");
}

Result<int> run_node_show(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto chosen, find_nodes(choice, {read.argument()}));
    const NodeIdentity& node = chosen.nodes.front();
    TRY(const auto agents, agents_of(chosen.folder));
    const auto answer =
        agent_api::ask_all(agents, {node}, {.target = "/v1/node"}, agent_api::kAnswerLimit).front();
    const auto report =
        answer ? agent_api::read_node_report(*answer, node) : std::unexpected(answer.error());
    const auto init = report ? InitSighting{} : SystemInits(chosen.folder).look(node);
    const auto status =
        report ? node_status(node, report, init) : silent_node(node, chosen.folder, report, init);
    if (read.output() == OutputFormat::text) {
        const auto told = report.value_or(
            agent_api::NodeReport{.next_step = next_step(node, chosen.folder, init)});
        terminal.write(
            terminal.suggested(node_page(node, status, told, terminal, SystemClock().wall())));
    } else {
        // As the agent said it, whatever that has.
        terminal.write(structured_text(report ? parse_json(*answer).value() : to_answer(status),
                                       read.output()));
    }
    return !report ? kExitUnreachable : report->ready ? kExitDone : kExitNo;
}

CommandSpec node_show_spec() {
    return {.path = "node show",
            .run = run_node_show,
            .summary = "Show a node's state, problems and history",
            .text =
                "Shows the node's state and how long it has been in it, any problem with the "
                "recommended next step, and who set a hold. It also shows state "
                "changes, JVM exits and their causes, probes, disks, log recovery progress, "
                "versions and the certificate's expiry date.",
            .arguments = {{.value = value(ValueKind::node, "NODE"),
                           .help = "A node name, such as kafka-0"}},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast node show kafka-1", "Show the details of one broker"},
                         {"ballast node show kafka-1 -o json | jq .last_exits",
                          "List the most recent JVM exits"}},
            .exit_codes = {{0, "the node is ready"},
                           {1, "the node is not ready or does not exist"},
                           {3, "the state is unknown because the agent is not responding"}}};
}

}  // namespace

std::vector<CommandSpec> node_show_rows() {
    return {node_show_spec()};
}

}  // namespace ballast::cli
