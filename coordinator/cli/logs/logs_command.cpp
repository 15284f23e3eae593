#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/jvm_options/blind_options.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/logs/agent_log_source.hpp"
#include "coordinator/cli/logs/log_stream.hpp"
#include "coordinator/cli/logs/offline_log_source.hpp"
#include "coordinator/cli/output/display_width.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/up/option_checks.hpp"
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

}  // namespace

int run_logs(const LogsOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto chosen = find_nodes(choice, options.nodes);
    if (!chosen) {
        return report_error(terminal, chosen.error());
    }
    const auto& [folder, nodes] = *chosen;
    const auto agent = make_agent_log_source(folder, "/v1/logs");
    if (!agent) {
        return report_error(terminal, agent.error());
    }
    std::unique_ptr<LogSource> offline;
    const bool has_files = !runs_elsewhere(folder);  // else they are there
    if (const auto program = sibling_program("ballast-agent"); program && has_files) {
        offline = std::make_unique<OfflineLogSource>(folder, *program);
    }
    const LogQuery query{.since = options.since,
                         .grep = options.grep,
                         .level = options.level,
                         .tail = options.tail,
                         .follow = options.follow};
    tell_hidden_logs(*chosen, terminal);
    const auto prefixes = prefixes_of(nodes);
    const auto results = stream_logs(nodes, query, {.agent = **agent, .offline = offline.get()},
                                     terminal, [&](std::size_t node, const LogLine& line) {
                                         const LogPrefix& prefix = prefixes[node];
                                         terminal.write(options.output == OutputFormat::json
                                                            ? log_json(line, prefix.node)
                                                            : log_text(line, prefix, terminal));
                                     });
    return report_streams(nodes, results, "logs", terminal);
}

}  // namespace ballast::cli
