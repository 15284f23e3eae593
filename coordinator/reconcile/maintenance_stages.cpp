#include "coordinator/reconcile/maintenance_stages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/operations/drained_brokers.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/settled.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kDrainLeadersStage = "drain-leaders";
constexpr std::string_view kAwaitEndStage = "await-end";
constexpr const char* kMaySwitchOff = "MAY_SWITCH_OFF";
constexpr const char* kNodeStarted = "NODE_STARTED";

bool is_ending(const Goal& goal) {
    return goal.step == kMaintenanceEnds;
}

std::vector<const NodeView*> own_nodes(const StageInput& input) {
    std::vector<const NodeView*> nodes;
    for (const auto& name : input.goal.nodes) {
        if (const auto* const node = find_node(input.seen.view, name)) {
            nodes.push_back(node);
        }
    }
    return nodes;
}

bool is_stopped_for_maintenance(const NodeView& node, const std::string& host) {
    return node.intent == "stopped" && node.reason.ends_with(maintenance_reason(host));
}

// This may also be that of an earlier maintenance, which a restore or a take-over has cut short.
const Operation* maintenance_drain(const OperationBook& book,
                                   const std::vector<std::string>& nodes) {
    for (const auto& drain : std::views::reverse(book.all())) {
        if (is_maintenance_drain(drain) && std::ranges::any_of(drain.nodes, [&](const auto& node) {
                return std::ranges::count(nodes, node.name) > 0;
            })) {
            return &drain;
        }
    }
    return nullptr;
}

// Waiting is safe here, and the command has its own timeout.
Decision wait_patiently(std::string code, std::string message) {
    auto decision = Decision::wait(std::move(code), std::move(message));
    decision.is_patient = true;
    return decision;
}

// As for an eviction, each role is judged by itself.
MayStop may_stop_for_maintenance(const ClusterView& view, const std::string& node,
                                 bool allow_unavailable) {
    return may_stop(view, {&node, 1}, {.allow_unavailable = allow_unavailable, .by_role = true});
}

// Without a drain, the broker's controlled shutdown still moves its leaders.
Decision drain_leaders(const StageInput& input) {
    const auto nodes = own_nodes(input);
    const auto broker = std::ranges::find(nodes, Role::kafka, &NodeView::role);
    if (is_ending(input.goal) || broker == nodes.end() || (*broker)->intent == "stopped") {
        return Decision::skip();
    }
    if (input.child != nullptr) {
        const auto drain = drain_state_of(*input.child);
        return drain.is_moving_leaders()
                   ? Decision::wait("STAGE_RUNS", "moving leadership off " + (*broker)->name)
                   : Decision::done(drain.message);
    }
    if (input.seen.view.own.drained.contains((*broker)->id)) {
        return Decision::skip((*broker)->name + " is already drained");
    }
    const auto begun = run_child(
        input, {.work = {.kind = OperationKind::drain, .options = {.nodes = {(*broker)->name}}}},
        std::chrono::seconds{0});
    return begun.verb == Decision::Verb::fail
               ? Decision::skip((*broker)->name + " is not drained first: " + begun.message)
               : begun;
}

template <bool of_brokers>
Decision stop_own_nodes(const StageInput& input) {
    const auto& view = input.seen.view;
    if (is_ending(input.goal)) {
        return Decision::skip();
    }
    for (const auto* const node : own_nodes(input)) {
        if ((node->role == Role::kafka) != of_brokers) {
            continue;
        }
        if (!is_fresh(view, node->heard)) {
            return wait_patiently("NODE_SILENT", describe_silence(view, *node));
        }
        if (node->intent != "stopped") {
            const auto may =
                may_stop_for_maintenance(view, node->name, input.goal.allow_unavailable);
            return may.answer == Answer::yes
                       ? perform(input, {.name = kStopForMaintenance, .nodes = {node->name}},
                                 "stopping " + node->name)
                       : wait_patiently(may.blockers.front().code, may.blockers.front().message);
        }
        if (!node->incarnation.empty()) {
            return wait_patiently("STAGE_RUNS", node->name + " is shutting down");
        }
    }
    return Decision::done();
}

// A node that somebody starts meanwhile, for example on a replaced host, is left running.
Decision await_end(const StageInput& input) {
    if (is_ending(input.goal)) {
        return Decision::done();
    }
    const auto nodes = own_nodes(input);
    const auto started = std::ranges::find(nodes, "running", &NodeView::intent);
    return started == nodes.end()
               ? wait_patiently(kMaySwitchOff,
                                fmt::format("host {} may be switched off", input.goal.host))
               : wait_patiently(
                     kNodeStarted,
                     fmt::format("{} was started again, so the host must not be switched "
                                 "off; end this maintenance, and start another one",
                                 (*started)->name));
}

Decision request_starts(const StageInput& input) {
    return perform(input, {.name = kStartAfterMaintenance, .nodes = input.goal.nodes},
                   "starting " + join(input.goal.nodes, ", "));
}

// A report from before this stage may also be from before the stop.
Decision await_in_sync(const StageInput& input) {
    const auto& view = input.seen.view;
    for (const auto* const node : own_nodes(input)) {
        if (!is_fresh(view, node->heard) || *node->heard <= input.memory.began) {
            return Decision::wait("NODE_SILENT", "waiting for a report from " + node->name);
        }
        if (node->intent == "stopped") {
            continue;  // Somebody else has stopped it.
        }
        const auto* const voter = runs_kafka(node->role) ? find_voter(view, node->id) : nullptr;
        if (!all_serve(view, {node->name}) || (voter != nullptr && !voter->follows)) {
            auto decision = Decision::wait(
                "NODES_START", fmt::format("{} is {}{}", node->name, node->state,
                                           node->reason.empty() ? "" : ": " + node->reason));
            decision.is_patient = node->state == "RECOVERING";
            return decision;
        }
        if (node->role != Role::kafka) {
            continue;
        }
        if (!has_fresh_metadata(view) || view.kafka.taken <= input.memory.began) {
            return Decision::wait("NOT_KNOWN", "waiting for Kafka's metadata");
        }
        if (const auto behind = catching_up(view.kafka.partitions, node->id); behind.count > 0) {
            return wait_patiently(
                "CATCHING_UP", fmt::format("{} is catching up on {}", node->name, words(behind)));
        }
    }
    return Decision::done();
}

Decision request_drain_end(const StageInput& input) {
    const auto* const drain = maintenance_drain(input.seen.book, input.goal.nodes);
    return drain != nullptr && keeps_drained(*drain)
               ? perform(input, {.name = kEndDrain, .nodes = {drain->id}}, "ending " + drain->id)
               : Decision::done();
}

Decision return_leadership(const StageInput& input) {
    const auto* const drain = maintenance_drain(input.seen.book, input.goal.nodes);
    if (auto requested = request_drain_end(input); drain == nullptr || !requested.is_done()) {
        return requested;
    }
    const auto state = drain_state_of(*drain);
    return state.phase != DrainPhase::ended
               ? Decision::wait("STAGE_RUNS", "returning the leadership")
               : Decision::done(state.has_problem ? "warning: " + state.message : "");
}

}  // namespace

std::string maintenance_reason(const std::string& host) {
    return "maintenance of host " + host;
}

Result<Goal> maintenance_goal(const ClusterView& view, const std::string& host,
                              const std::vector<std::string>& nodes, bool allow_unavailable) {
    for (const auto& name : nodes) {
        const auto* const node = find_node(view, name);
        if (node != nullptr && is_fresh(view, node->heard) && node->intent == "stopped" &&
            node->incarnation.empty()) {
            continue;
        }
        const auto may = may_stop_for_maintenance(view, name, allow_unavailable);
        if (may.answer == Answer::yes) {
            continue;
        }
        if (may_stop_for_maintenance(view, name, true).answer == Answer::yes) {
            return fail(ErrorKind::refused,
                        may.blockers.front().message +
                            "; waiting does not change that, and --allow-unavailable accepts it",
                        "NOT_SAFE");
        }
        return fail(ErrorKind::refused, may.blockers.front().message, kCannotSpareYet);
    }
    return Goal{.allow_unavailable = allow_unavailable, .nodes = nodes, .host = host};
}

Result<Goal> leftover_goal(const ClusterView& view, const OperationBook& book,
                           const std::string& host, const std::vector<std::string>& nodes) {
    const auto* const drain = maintenance_drain(book, nodes);
    bool has_leftovers = drain != nullptr && keeps_drained(*drain);
    for (const auto& name : nodes) {
        const auto* const node = find_node(view, name);
        if (node != nullptr && !is_fresh(view, node->heard)) {
            return fail(ErrorKind::refused, describe_silence(view, *node), kCannotSpareYet);
        }
        has_leftovers =
            has_leftovers || (node != nullptr && is_stopped_for_maintenance(*node, host));
    }
    if (!has_leftovers) {
        return fail(ErrorKind::refused, fmt::format("host {} is not in maintenance", host),
                    "NOTHING_TO_DO");
    }
    return Goal{.step = kMaintenanceEnds, .nodes = nodes, .host = host};
}

std::vector<Stage> maintenance_stages(const Goal& /*goal*/) {
    return {{kDrainLeadersStage, "move leadership off the broker", drain_leaders},
            {"stop-broker", "stop the broker", stop_own_nodes<true>},
            {"stop-quorum", "stop the controller or ZooKeeper server", stop_own_nodes<false>},
            {kAwaitEndStage, "wait for the end of the maintenance", await_end},
            {"start", "start the nodes", request_starts},
            {"catch-up", "wait until the nodes are in sync", await_in_sync},
            {"return-leaders", "return the leadership", return_leadership}};
}

// Once the host may be switched off, that can happen at any moment, so its nodes stay stopped.
Decision cancel_maintenance(const StageInput& input) {
    const bool was_released = input.operation.staged->find(kAwaitEndStage)->attempts > 0;
    if (auto ended = request_drain_end(input); !ended.is_done()) {
        return ended;
    }
    if (!was_released) {
        return request_starts(input);
    }
    return Decision::done(
        fmt::format("nodes that are still stopped stay so until `ballast maintenance end {}`",
                    input.goal.host));
}

const Operation* last_maintenance(const OperationBook& book, const std::string& host) {
    for (const auto& operation : std::views::reverse(book.all())) {
        if (operation.work.kind == OperationKind::maintenance &&
            operation.staged->goal.host == host) {
            return &operation;
        }
    }
    return nullptr;
}

MaintenanceStatus maintenance_status(const Operation& operation) {
    const auto& goal = operation.staged->goal;
    const auto* const stage = operation.staged->current();
    if (stage == nullptr) {
        const auto& note = operation.staged->stages.back().message;
        return {"ended", fmt::format("the maintenance of host {} has ended{}", goal.host,
                                     note.starts_with("warning") ? "; " + note : "")};
    }
    if (operation.state != OperationState::running) {
        return {
            "failed",
            fmt::format("{} is {}: {}; `ballast maintenance end {}` returns the host to service",
                        operation.id, to_lower(to_string(operation.state)), operation.message,
                        goal.host)};
    }
    if (is_ending(goal)) {
        return {"starting", stage->name == kAwaitEndStage ? "" : stage->message};
    }
    return {stage->code == kMaySwitchOff  ? "ready"
            : stage->code == kNodeStarted ? "failed"
                                          : "stopping",
            stage->message};
}

std::vector<Notice> maintenance_notices(const OperationBook& book, WallTime now) {
    constexpr std::chrono::hours kUsualMaintenance{2};
    std::vector<Notice> notices;
    for (const auto& operation : book.all()) {
        if (operation.work.kind != OperationKind::maintenance || is_over(operation.state)) {
            continue;
        }
        const auto& host = operation.staged->goal.host;
        notices.push_back(
            {.code = "HOST_IN_MAINTENANCE",
             .message =
                 fmt::format("host {} has been in maintenance since {} ({}, by {}), and other "
                             "operations wait",
                             host, to_rfc3339(operation.created), operation.id, operation.by),
             .next_step = fmt::format("run `ballast maintenance end {}`; if the host does not "
                                      "return, run `ballast operations cancel {}`",
                                      host, operation.id),
             .degrades = now - operation.created >= kUsualMaintenance});
    }
    return notices;
}

}  // namespace ballast::coordinator
