#include "coordinator/cli/operations/operation_pages.hpp"

#include <fmt/format.h>

#include <chrono>
#include <set>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/status/pages.hpp"

namespace ballast::cli {
namespace {

Colour state_colour(const std::string& state) {
    return state == "DONE"                             ? Colour::green
           : state == "HALTED" || state == "CANCELLED" ? Colour::red
           : state == "RUNNING"                        ? Colour::blue
                                                       : Colour::yellow;
}

// "2026-12-17T05:54:25.123Z" to "05:54:25Z".
std::string time_of_day(const std::string& moment) {
    return moment.size() > 19 ? moment.substr(11, 8) + "Z" : moment;
}

std::string nodes_done(const auto& operation) {
    return fmt::format("{}/{}", operation.nodes_done, operation.nodes_total);
}

std::string time_left(const api::Operation& operation) {
    return *operation.eta_seconds > 0
               ? fmt::format(", about {} left",
                             format_duration(std::chrono::seconds(*operation.eta_seconds)))
               : std::string();
}

// Of replicas that move: how far, and how fast.
std::string moved(const api::OperationMoves& moves) {
    const auto partitions =
        fmt::format(", {} of {} partitions", moves.partitions_done, moves.partitions);
    if (moves.bytes == 0) {
        return moves.partitions == 0 ? std::string() : partitions;
    }
    const auto rate = *moves.rate;
    return fmt::format("{}, {} of {} copied{}", partitions, rounded_size(moves.bytes_done),
                       rounded_size(moves.bytes),
                       rate > 0 ? fmt::format(" at {}/s", rounded_size(rate)) : "");
}

// Partitions for a reassignment, otherwise nodes.
std::string progress_of(const api::Operation& operation) {
    const auto partitions = moved(*operation.moves);
    return partitions.empty() && operation.nodes_total > 0
               ? fmt::format(", {} nodes", nodes_done(operation))
               : partitions;
}

// What this broker takes.
std::string note_of(const api::OperationNode& node, const api::Operation& operation) {
    for (const auto& broker : *operation.moves->brokers) {
        if (broker.name == node.name) {
            return fmt::format("{} of {}", rounded_size(broker.bytes_done),
                               rounded_size(broker.bytes));
        }
    }
    return printable(node.note);
}

// What clients felt, where it was more than they are used to.
std::string felt(const api::Operation& operation) {
    const auto longest = operation.longest_wait_ms;
    return longest < 100 ? std::string()
                         : fmt::format(", longest canary stall {:.1f} s",
                                       static_cast<double>(longest) / 1000);
}

// Where only a person takes it further.
std::string next_step(const std::string& id, const std::string& state) {
    return state == "HALTED"
               ? fmt::format(
                     "next: fix the failed node (see `ballast health`), then run `ballast "
                     "operations resume {0}`; or run `ballast operations cancel {0}`\n",
                     id)
           : state == "PAUSED"
               ? fmt::format(
                     "next: ballast operations resume {0}, or ballast operations cancel {0}\n", id)
               : std::string();
}

}  // namespace

std::string wait_lines(const std::vector<api::Blocker>& waits, const Terminal& terminal) {
    std::string out;
    for (const auto& wait : waits) {
        out +=
            fmt::format("  waiting: {}  {}\n", terminal.paint(Colour::yellow, printable(wait.code)),
                        printable(wait.message));
    }
    return out;
}

std::string operation_list_page(const api::Operations& answer, const Terminal& terminal) {
    if (answer.operations.empty()) {
        return "no operation has run on this cluster yet\n";
    }
    Table table({{.title = "ID"},
                 {.title = "STATE"},
                 {.title = "NODES", .right = true},
                 {.title = "STARTED"},
                 {.title = "BY"},
                 {.title = "REASON"}});
    for (const auto& operation : answer.operations) {
        // Nobody has paused a drain that is complete.
        const auto state = operation.state == "PAUSED" && *operation.code == "DRAINED"
                               ? "DRAINED"
                               : printable(operation.state);
        table.add({{printable(operation.id)},
                   {state, state_colour(state)},
                   {nodes_done(operation)},
                   {printable(operation.created).substr(0, 19) + "Z"},
                   {printable(operation.by)},
                   {printable(operation.reason)}});
    }
    return table.render(terminal);
}

std::string operation_line(const api::Operation& operation, const Terminal& terminal) {
    const auto state = printable(operation.state);
    const auto message = printable(operation.message);
    const auto id = printable(operation.id);
    const auto step = printable(*operation.document->step);
    return fmt::format("{}: {}{}{}{}{}{}\n", id, terminal.paint(state_colour(state), state),
                       message.empty() ? "" : " (" + message + ")", step.empty() ? "" : ", " + step,
                       progress_of(operation), time_left(operation), felt(operation)) +
           // That message has its own next steps.
           (operation.code == "CLIENT_ERRORS" ? "" : next_step(id, state));
}

std::string operation_page(const api::Operation& operation, const Terminal& terminal) {
    Table table({{.title = "NODE"}, {.title = "PHASE"}, {.title = "NOTE"}});
    for (const auto& node : operation.nodes) {
        const auto phase = printable(node.phase);
        table.add({{printable(node.name)},
                   {phase, phase == "done"      ? Colour::green
                           : phase == "waiting" ? Colour::dim
                                                : Colour::yellow},
                   {note_of(node, operation), Colour::dim}});
    }
    return operation_line(operation, terminal) + table.render(terminal) +
           wait_lines(operation.waits, terminal);
}

std::string operation_story(const api::Operation& operation, const Terminal& terminal) {
    auto out = operation_line(operation, terminal);
    for (const auto& line : history_lines(operation, {})) {
        out += "  " + line + "\n";
    }
    return out + wait_lines(operation.waits, terminal);
}

std::vector<std::string> history_lines(const api::Operation& operation,
                                       const std::vector<api::OperationHistoryItem>& known) {
    const auto text_of = [](const api::OperationHistoryItem& entry) {
        return entry.at + entry.text;
    };
    const auto old = to_set(known, text_of);
    std::vector<std::string> lines;
    for (const auto& entry : operation.history) {
        if (!old.contains(text_of(entry))) {
            lines.push_back(
                fmt::format("{}  {}", time_of_day(printable(entry.at)), printable(entry.text)));
        }
    }
    return lines;
}

std::string ProgressLog::next_line(const api::Operation& operation, SteadyTime now) {
    constexpr std::chrono::seconds kInterval{5};
    const auto progress = moved(*operation.moves);
    if (progress.empty() || (printed_at_ && now - *printed_at_ < kInterval)) {
        return {};
    }
    auto line = fmt::format("{}: {}{}{}\n", printable(operation.id), printable(operation.state),
                            progress, time_left(operation));
    if (line == printed_) {
        return {};
    }
    printed_ = std::move(line);
    printed_at_ = now;
    return printed_;
}

}  // namespace ballast::cli
