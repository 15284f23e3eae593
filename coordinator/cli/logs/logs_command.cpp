#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/display_width.hpp"
#include "common/jvm_options/blind_options.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/logs/coordinator_log_source.hpp"
#include "coordinator/cli/logs/log_stream.hpp"
#include "coordinator/cli/logs/offline_log_source.hpp"
#include "coordinator/platform/local/option_checks.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

constexpr std::array kNodeColours{Colour::cyan, Colour::green, Colour::magenta, Colour::blue,
                                  Colour::yellow};

std::vector<LogPrefix> prefixes_of(const std::vector<NodeIdentity>& nodes) {
    std::size_t width = 0;
    for (const NodeIdentity& node : nodes) {
        width = std::max(width, display_width(node.name));
    }
    std::vector<LogPrefix> out;
    for (const NodeIdentity& node : nodes) {
        out.push_back({.node = node.name,
                       .width = nodes.size() > 1 ? width : 0,
                       .colour = kNodeColours.at(out.size() % kNodeColours.size())});
    }
    return out;
}

// A node whose log goes elsewhere would look like one that has nothing to say.
void tell_hidden_logs(const ChosenNodes& chosen, Terminal& terminal) {
    const auto document = read_cluster_document(chosen.folder).value_or(document::Document());
    for (const auto& node : chosen.nodes) {
        auto variables = load_variables(chosen.folder.node(node.name).variables());
        const auto given =
            options_of(node, std::move(variables).value_or(Variables()), document).options;
        for (const auto& blind : blind_options(given)) {
            if (blind.sight == Sight::log) {
                terminal.write_error(fmt::format("note: {}: {}\n", node.name, describe(blind)));
            }
        }
    }
}

Result<int> run_logs(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto chosen, find_nodes(choice, read.all_arguments()));
    const auto& [folder, nodes] = chosen;
    TRY(const auto agent, make_agent_log_source(folder, "/v1/logs"));
    if (const auto absence = coordinator_absence(folder);
        absence && absence->code != kClusterStopped) {
        choice.on_acting_directly(*absence);
    }
    CoordinatorLogSource source(folder, "logs", agent.get());
    std::unique_ptr<LogSource> offline;
    const bool has_files = !runs_elsewhere(folder);  // else they are there
    if (const auto program = sibling_program("ballast-agent"); program && has_files) {
        offline = std::make_unique<OfflineLogSource>(folder, *program);
    }
    const LogQuery query{.since = read.text("since").value_or(""),
                         .grep = read.text("grep").value_or(""),
                         .level = read.text("level").value_or(""),
                         .tail = read.integer("tail"),
                         .follow = read.flag("follow")};
    tell_hidden_logs(chosen, terminal);
    const auto prefixes = prefixes_of(nodes);
    const bool is_json = read.output() == OutputFormat::json;
    const auto results = stream_logs(nodes, query, {.agent = source, .offline = offline.get()},
                                     terminal, [&](std::size_t node, const LogLine& line) {
                                         const LogPrefix& prefix = prefixes[node];
                                         terminal.write(is_json ? log_json(line, prefix.node)
                                                                : log_text(line, prefix, terminal));
                                     });
    return report_streams(nodes, results, "logs", terminal);
}

CommandSpec logs_spec() {
    return {.path = "logs",
            .run = run_logs,
            .summary = "Print the logs of nodes, merged by time",
            .text =
                "Prints the logs of the named nodes, or of all nodes. A stack trace counts as part "
                "of its log entry. If an agent does not respond, the command reads the node's log "
                "files instead; with -f it reconnects when the agent is back.",
            .arguments = {any_nodes()},
            .options = {follow(),
                        since(),
                        {.name = "grep",
                         .value = value(ValueKind::text, "REGEX"),
                         .help = "Show only entries whose logger, message or stack trace matches "
                                 "this Perl regular expression"},
                        level(),
                        {.letter = 'n',
                         .name = "tail",
                         .value = integer("N", 0, kMostLogTail),
                         .help = "Show only the last N entries of each node"},
                        output({"text", "json"})},
            .examples = {{"ballast logs --since 5m --level WARN",
                          "Show the warnings and errors of the last five minutes"},
                         {"ballast logs -f kafka-0 kafka-1", "Follow the logs of two brokers"},
                         {"ballast logs --grep 'Shrinking ISR' -o json",
                          "Print one JSON object per line"}},
            .exit_codes = {{0, "the logs were printed, or -f was stopped with Ctrl-C"},
                           {1, "the cluster or node does not exist"},
                           {3, "a node's log could not be read"}}};
}

}  // namespace

std::vector<CommandSpec> logs_rows() {
    return {logs_spec()};
}

}  // namespace ballast::cli
