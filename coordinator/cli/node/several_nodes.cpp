#include "coordinator/cli/node/several_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <vector>

#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_pages.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

// By the operation's code; any other end is a "no".
constexpr std::array<std::pair<std::string_view, int>, 3> kExits{{{"NODE_REFUSED", kExitRefused},
                                                                  {"NODE_SILENT", kExitUnreachable},
                                                                  {"NO_PROGRESS", kExitTimedOut}}};

SteadyTime::duration took(const api::OperationNode& node) {
    const auto began = parse_rfc3339(*node.began);
    const auto ended = parse_rfc3339(*node.ended);
    return began && ended ? std::chrono::duration_cast<SteadyTime::duration>(*ended - *began)
                          : SteadyTime::duration{0};
}

void show(const api::Operation& operation, const SeveralNodes& nodes, std::set<std::string>& told,
          LiveArea& area, const Terminal& terminal) {
    for (const auto& node : operation.nodes) {
        const auto& name = node.name;
        if (node.turn == "done" && node.note.empty() && told.insert(name).second) {
            area.print_above(nodes.line(name, took(node)));
        }
    }
    if (terminal.is_tty()) {
        area.show(to_live_lines(wait_lines(operation.waits, terminal)));
    }
}

// A coordinator on this host that has exited gets the time to be started again. Returns false after
// Ctrl-C.
bool await_coordinator(const ClusterFolder& folder) {
    constexpr std::chrono::seconds kStartsAgain{15};
    const auto coordinator = find_coordinator(folder);
    InterruptWait interrupts;
    const auto end = SystemClock().steady() + kStartsAgain;
    while (coordinator && SystemClock().steady() < end) {
        const auto is_there = check_is_there(*coordinator);
        if (is_there || was_not_asked(is_there.error())) {
            break;
        }
        if (interrupts.wait(std::chrono::milliseconds{500})) {
            return false;
        }
    }
    return true;
}

}  // namespace

std::expected<api::Operation, int> follow_nodes(const Coordinator& coordinator,
                                                const api::Operation& operation,
                                                const SeveralNodes& nodes, Terminal& terminal) {
    LiveArea area(terminal);
    std::set<std::string> told;
    auto end = watch_operation(coordinator, operation.id, terminal,
                               [&](const auto& now) { show(now, nodes, told, area, terminal); },
                               {.timeout = nodes.waiting.deadline.timeout});
    area.clear();
    return end;
}

int report_end(const api::Operation& operation, Terminal& terminal) {
    const auto& id = operation.id;
    const auto& state = operation.state;
    const auto& message = operation.message;
    std::vector<std::string> untouched;
    int code = kExitDone;
    for (const auto& node : operation.nodes) {
        if (node.turn == "done" && !node.note.empty()) {
            print_problem(terminal, fmt::format("{} was skipped: {}", node.name, node.note));
            code = kExitNo;
        } else if (node.turn == "waiting" && !node.began.is_set()) {
            untouched.push_back(node.name);
        }
    }
    if (state == "DONE") {
        return code;
    }
    const auto& failure = operation.code;
    print_problem(terminal, !failure.empty() ? message
                                             : fmt::format("{} is {}{}", id, to_lower(state),
                                                           message.empty() ? "" : ": " + message));
    terminal.write_error(
        state == "CANCELLED"
            ? std::string("next: ballast events --since 10m\n")
            : fmt::format("next: ballast operations resume {0}, or ballast operations cancel {0}\n",
                          id));
    for (const auto& name : untouched) {
        terminal.result()["not_processed"].append(name);
    }
    if (!untouched.empty()) {
        terminal.write_error(fmt::format("not processed: {}\n", join(untouched, ", ")));
    }
    const auto* const exit =
        std::ranges::find(kExits, failure, &std::pair<std::string_view, int>::first);
    return exit == kExits.end() ? kExitNo : exit->second;
}

std::optional<int> have_done(const ClusterChoice& choice, const SeveralNodes& nodes,
                             Terminal& terminal) {
    const auto folder = find_cluster(choice.name, choice.dir);
    if (!folder) {
        return report_error(terminal, folder.error());
    }
    if (!await_coordinator(*folder)) {
        print_problem(terminal, "interrupted while waiting for the coordinator");
        return kExitNo;
    }
    if (const auto absence = nodes.waiting.waits() ? coordinator_absence(*folder) : std::nullopt) {
        choice.on_acting_directly(*absence);
        return std::nullopt;
    }
    const auto follow = [&](const Coordinator& coordinator, const api::Operation& operation) {
        const auto end = follow_nodes(coordinator, operation, nodes, terminal);
        return end ? report_end(*end, terminal) : end.error();
    };
    return run_operation({.request = nodes.request, .waiting = nodes.waiting, .follow = follow},
                         choice, terminal);
}

}  // namespace ballast::cli
