#include <algorithm>
#include <filesystem>
#include <utility>

#include "common/base/display_width.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/admin/support/event_file_source.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/logs/coordinator_log_source.hpp"
#include "coordinator/cli/logs/event_line.hpp"
#include "coordinator/cli/logs/line_pattern.hpp"
#include "coordinator/cli/logs/log_stream.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

// Without the coordinator, its events are read from its files, also while they are followed.
class EventSource final : public LogSource {
  public:
    EventSource(LogSource& agents, LogSource& files) : agents_(agents), files_(files) {}

    Result<void> read(const NodeIdentity& node, const LogQuery& query, const OnLine& on_line,
                      std::stop_token stop) override {
        auto& source = node.name == kCoordinatorEvents ? files_ : agents_;
        return source.read(node, query, on_line, std::move(stop));
    }

  private:
    LogSource& agents_;
    LogSource& files_;
};

// The coordinator's files are on another host, so without a warning its events would just be
// absent.
void warn_of_missing_events(const ClusterFolder& folder, Terminal& terminal) {
    const auto served = CoordinatorLogSource(folder, "events", nullptr)
                            .read({.name = kCoordinatorEvents}, {.since = "1s"},
                                  [](std::string_view) { return true; }, {});
    if (!served) {
        print_warning(terminal,
                      "the coordinator's own events are missing: " + served.error().message);
    }
}

Result<int> run_events(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto pattern = LinePattern::make(read.text("grep").value_or(""));
    if (!pattern) {
        return report_error(terminal, pattern.error(), "ballast events --help");
    }
    TRY(const auto chosen, find_nodes(choice, read.all_arguments()));
    const auto& folder = chosen.folder;
    auto nodes = is_attached(folder) ? std::vector<NodeIdentity>() : chosen.nodes;
    const auto coordinator = find_coordinator(folder);
    const bool has_files = std::filesystem::exists(folder.coordinator().log());
    if (read.all_arguments().empty() && (coordinator || has_files)) {
        nodes.push_back({.name = kCoordinatorEvents});
        if (!has_files && runs_elsewhere(folder)) {
            warn_of_missing_events(folder, terminal);
        }
    }
    TRY(const auto agent, is_attached(folder) ? std::unique_ptr<LogSource>()
                                              : make_agent_log_source(folder, "/v1/events"));
    const SystemClock clock;
    EventFileSource files(folder, clock);
    EventSource direct(agent ? *agent : files, files);
    if (const auto absence = coordinator_absence(folder);
        absence && absence->code != kClusterStopped && !is_attached(folder)) {
        choice.on_acting_directly(*absence);
    }
    CoordinatorLogSource source(folder, "events", &direct);
    std::size_t width = 0;
    for (const NodeIdentity& node : nodes) {
        width = std::max(width, display_width(node.name));
    }
    const LogQuery query{.since = read.text("since").value_or(""),
                         .grep = {},
                         .level = read.text("level").value_or(""),
                         .tail = {},
                         .follow = read.flag("follow")};
    const Terminal plain({}, {});
    const bool is_json = read.output() == OutputFormat::json;
    const auto results = stream_logs(
        nodes, query, {.agent = source, .offline = &files}, terminal,
        [&](std::size_t node, const LogLine& line) {
            const std::string& name = nodes[node].name;
            // Searched as a person sees it without colours: state, code and who asked
            // are found.
            if (pattern->found_in(event_text(line, name, 0, plain))) {
                terminal.write(is_json ? event_json(line, name)
                                       : event_text(line, name, width, terminal) + '\n');
            }
        });
    return report_streams(nodes, results, "events", terminal);
}

CommandSpec events_spec() {
    return {.path = "events",
            .run = run_events,
            .summary = "Show node events in chronological order",
            .text =
                "Prints one line for each state change, action and refused request, with its code "
                "and who requested it. Without node names, it shows all nodes and the coordinator. "
                "If an agent is not "
                "responding, the events are read from the node's files instead.",
            .arguments = {any_nodes()},
            .options = {since(),
                        follow(),
                        level(),
                        {.name = "grep",
                         .value = value(ValueKind::text, "REGEX"),
                         .help = "Show only lines that match this Perl regular expression"},
                        output({"text", "json"})},
            .examples = {{"ballast events --since 1h", "Show the last hour for the whole cluster"},
                         {"ballast events -f kafka-1", "Follow the events of one node"},
                         {"ballast events --grep 'by alice' -o json",
                          "Print matching events as one JSON object per line"}},
            .exit_codes = {{0, "the events were printed (with -f: until Ctrl-C)"},
                           {1, "the cluster or node does not exist"},
                           {3, "the events of a node could not be read"}}};
}

}  // namespace

std::vector<CommandSpec> events_rows() {
    return {events_spec()};
}

}  // namespace ballast::cli
