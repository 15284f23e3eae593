#include "coordinator/cli/status/status_output.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

std::string number_or_dash(std::int64_t number) {
    return number == 0 ? "-" : fmt::format("{}", number);
}

// "512Mi"; a resident set is no round number and is given in whole mebibytes.
std::string mebibytes(std::int64_t bytes) {
    return bytes == 0 ? "-" : fmt::format("{}Mi", bytes >> 20);
}

std::chrono::seconds passed_since(WallTime since, WallTime now) {
    return std::max(std::chrono::floor<std::chrono::seconds>(now - since), std::chrono::seconds(0));
}

std::string age(const std::string& since, WallTime now) {
    const auto start = parse_rfc3339(since);
    return start ? format_duration(passed_since(*start, now)) : "-";
}

std::string headline(const ClusterStatus& status, const Terminal& terminal) {
    if (!status.stopped.empty()) {
        return terminal.paint(Colour::bold, status.stopped) + '\n';
    }
    const auto ready = std::ranges::count_if(status.nodes, &NodeStatus::ready);
    const auto all = std::ssize(status.nodes);
    const auto unknown = std::ranges::count_if(status.nodes, [](const NodeStatus& node) {
        return node.code == "AGENT_UNREACHABLE" || node.code == "BAD_ANSWER";
    });
    auto count = fmt::format("{} of {} nodes ready", ready, all);
    if (unknown > 0) {
        count = unknown == all ? "the state of every node is unknown"
                               : fmt::format("{}, {} unknown", count, unknown);
    }
    const Colour colour = ready == all ? Colour::green : Colour::yellow;
    return fmt::format("{}: {}, bootstrap {}\n", terminal.paint(Colour::bold, status.cluster),
                       terminal.paint(colour, count), or_dash(status.bootstrap));
}

std::vector<Column> columns(bool wide) {
    std::vector<Column> out{{.title = "NAME"},
                            {.title = "ROLE"},
                            {.title = "ID", .right = true},
                            {.title = "STATE"},
                            {.title = "READY"},
                            {.title = "CODE"},
                            {.title = "PID", .right = true},
                            {.title = "ADDRESS"},
                            {.title = "UPTIME", .right = true},
                            {.title = "RESTARTS", .right = true}};
    if (wide) {
        out.insert(out.end(), {{.title = "SINCE"},
                               {.title = "AGENT", .right = true},
                               {.title = "HEAP", .right = true},
                               {.title = "RSS", .right = true},
                               {.title = "REVISION"}});
    }
    return out;
}

std::vector<Cell> row(const NodeStatus& node, bool wide, WallTime now) {
    const Colour colour = state_colour(node.state, node.ready);
    const Colour code_colour = node.code.empty() ? Colour::plain
                               : node.ready      ? Colour::yellow
                                                 : colour;
    std::vector<Cell> out{{node.name},
                          {std::string(to_string(node.role))},
                          {fmt::format("{}", node.id)},
                          {node.drained ? node.state + ",DRAINED" : node.state, colour},
                          {node.ready ? "yes" : "no", node.ready ? Colour::plain : colour},
                          {or_dash(node.code), code_colour},
                          {number_or_dash(node.pid)},
                          {node.address},
                          {node.state == node_state::kStopped ? "-" : age(node.since, now)},
                          {node.known() ? fmt::format("{}", node.restarts) : "-"}};
    if (wide) {
        out.insert(out.end(), {{or_dash(node.since)},
                               {number_or_dash(node.agent_pid)},
                               {mebibytes(node.heap_bytes)},
                               {mebibytes(node.rss_bytes)},
                               {or_dash(node.config_revision)}});
    }
    return out;
}

// "kafka-1  HELD  CLUSTER_ID_MISMATCH  the volume belongs to ... (2 min)"
std::string attention_line(const NodeStatus& node, const agent_api::ActiveCondition& what,
                           Colour colour, const Terminal& terminal, WallTime now) {
    std::string out =
        fmt::format("{}  {}", node.name, terminal.paint(colour, printable(node.state)));
    for (const std::string& part : {what.finding.code, what.finding.reason}) {
        out += part.empty() ? "" : "  " + printable(part);
    }
    const std::string age = age_in_words(what.since, now);
    return age.empty() ? out + '\n' : fmt::format("{} ({})\n", out, age);
}

// What an administrator has to read: why nodes are not ready, and the warnings of those that are.
std::string attention(const ClusterStatus& status, const Terminal& terminal, WallTime now) {
    std::string out;
    for (const NodeStatus& node : status.nodes) {
        if (!status.stopped.empty()) {
            break;  // said of all
        }
        const agent_api::ActiveCondition state{
            .finding = {.code = node.code, .reason = node.reason, .next_step = {}},
            .since = parse_rfc3339(node.since).value_or(WallTime{})};
        const bool explained = !node.code.empty() || !node.reason.empty();
        const bool by_warning = std::ranges::any_of(
            node.warnings, [&](const auto& warning) { return warning.finding.code == node.code; });
        if (explained && !by_warning && (!node.ready || !node.code.empty())) {
            const Colour colour = state_colour(node.state, false);
            out += attention_line(node, state, colour, terminal, now);
        }
        for (const auto& warning : node.warnings) {
            out += attention_line(node, warning, Colour::yellow, terminal, now);
        }
    }
    for (const std::string& note : status.notes) {
        out += terminal.paint(Colour::yellow, "warning:") + " " + printable(note) + '\n';
    }
    return out.empty() ? out : '\n' + out;
}

}  // namespace

Json::Value to_answer(const NodeStatus& node) {
    return json_object({{"name", node.name},
                        {"role", std::string(to_string(node.role))},
                        {"id", node.id},
                        {"state", node.state},
                        {"ready", node.ready},
                        {"code", node.code},
                        {"reason", node.reason},
                        {"since", node.since},
                        {"pid", node.pid},
                        {"agent_pid", node.agent_pid},
                        {"address", node.address},
                        {"restarts", node.restarts},
                        {"heap_bytes", node.heap_bytes},
                        {"rss_bytes", node.rss_bytes},
                        {"config_revision", node.config_revision},
                        {"drained", node.drained}});
}

Json::Value to_answer(const ClusterStatus& status) {
    auto nodes = json_array(status.nodes, [](const NodeStatus& node) { return to_answer(node); });
    return json_object({{"cluster", status.cluster},
                        {"bootstrap", status.bootstrap},
                        {"nodes", std::move(nodes)}});
}

std::string age_in_words(WallTime since, WallTime now) {
    if (since == WallTime{}) {
        return {};
    }
    const auto seconds = passed_since(since, now).count();
    if (seconds < 60) {
        return fmt::format("{} s", seconds);
    }
    if (seconds < 3600) {
        return fmt::format("{} min", seconds / 60);
    }
    return seconds < 2 * 86'400 ? fmt::format("{} h", seconds / 3600)
                                : fmt::format("{} days", seconds / 86'400);
}

Colour state_colour(const std::string& state, bool ready) {
    if (ready) {
        return Colour::green;
    }
    const bool bad = state == node_state::kUnknown || state == node_state::kHeld ||
                     state == node_state::kBackoff || state == node_state::kFrozen;
    return bad ? Colour::red : state == node_state::kStopped ? Colour::dim : Colour::yellow;
}

std::string render_status(const ClusterStatus& status, OutputFormat format,
                          const Terminal& terminal, WallTime now) {
    if (is_structured(format)) {
        return structured_text(to_answer(status), format);
    }
    const bool wide = format == OutputFormat::wide;
    Table table(columns(wide));
    for (const NodeStatus& node : status.nodes) {
        table.add(row(node, wide, now));
    }
    const std::string coordinator =
        status.coordinator.empty() ? ""
                                   : fmt::format("coordinator {}\n", printable(status.coordinator));
    return headline(status, terminal) + table.render(terminal) + coordinator +
           attention(status, terminal, now);
}

}  // namespace ballast::cli
