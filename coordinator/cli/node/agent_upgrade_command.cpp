#include <fmt/format.h>
#include <unistd.h>

#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/node/agent_upgrade.hpp"
#include "coordinator/cli/node/orders.hpp"
#include "coordinator/cli/node/several_nodes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

constexpr std::size_t kLargestBinary = std::size_t{1} << 30U;

Result<OrderRequest> request_of(const Reader& read) {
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
    return OrderRequest{.verb = agent_api::Verb::upgrade_agent,
                        .reason = read.text("reason").value_or("ballast agent upgrade"),
                        .force_after = {},
                        .wait = !read.flag("no-wait"),
                        .timeout = read.duration("timeout"),
                        .binary = binary.string(),
                        .sha256 = sha256_hex(content)};
}

Result<int> run_agent_upgrade(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto chosen, find_nodes(choice, read.all_arguments()));
    TRY(const auto request, request_of(read));
    if (const auto code = have_done(
            choice, agent_upgrade_operation(chosen.folder, request, chosen.nodes, terminal),
            terminal)) {
        return *code;
    }
    TRY(const auto agents, agents_of(chosen.folder));
    const SystemClock clock;
    InterruptWait interrupts;
    return give_orders({.agents = agents,
                        .clock = clock,
                        .terminal = terminal,
                        .pause = [&](auto time) { return interrupts.wait(time); }},
                       request, chosen.nodes);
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
            "nodes unchanged.\nThe coordinator runs it as an operation (see `ballast operations`). "
            "Ctrl-C stops the wait, not the operation. If the coordinator is down, the command "
            "says so and goes directly to the agents.",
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
            {4, "an agent refused the binary, or another operation has not ended"},
            {5, "a new agent was not ready before the timeout"}}};
}

}  // namespace

std::vector<CommandSpec> agent_upgrade_rows() {
    return {agent_upgrade_spec()};
}

}  // namespace ballast::cli
