#include "coordinator/reconcile/maintenance_stages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "common/base/plural.hpp"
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
constexpr const char* kNeverSpared = "NOT_SAFE";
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
std::optional<Blocker> blocker_of_stop(const ClusterView& view, const std::string& node,
                                       bool allow_unavailable) {
    const auto ask = [&](bool allows) {
        return may_stop(view, {&node, 1}, {.allow_unavailable = allows, .by_role = true});
    };
    const auto may = ask(allow_unavailable);
    if (may.answer == Answer::yes) {
        return std::nullopt;
    }
    auto blocker = may.blockers.front();
    if (ask(true).answer == Answer::yes) {
        blocker.code = kNeverSpared;
        blocker.message += "; waiting does not change that, and --allow-unavailable accepts it";
    }
    return blocker;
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
            if (const auto why = blocker_of_stop(view, node->name, input.goal.allow_unavailable)) {
                return why->code == kNeverSpared ? Decision::halt(why->code, why->message)
                                                 : wait_patiently(why->code, why->message);
            }
            return perform(input, {.name = kStopForMaintenance, .nodes = {node->name}},
                           "stopping " + node->name);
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
    for (const auto* const node : nodes) {
        if (node->intent == "stopped" && !node->incarnation.empty()) {
            return wait_patiently("STAGE_RUNS", node->name + " is shutting down");
        }
    }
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

// The journal keeps a stage's items, but not its message.
Decision done_with_warning(const std::string& warning) {
    return {.message = "warning: " + warning, .items = {warning}};
}

// This is needed if there was no drain, or if it ended while the broker was down.
Decision elect_own_leaders(const StageInput& input) {
    constexpr std::chrono::minutes kElections{2};
    const auto& view = input.seen.view;
    for (const auto* const node : own_nodes(input)) {
        const bool should_lead = node->role == Role::kafka && !view.own.drained.contains(node->id);
        const auto away = should_lead ? led_by_others(view.kafka, node->id).size() : 0;
        if (away == 0) {
            continue;
        }
        if (const auto* const tried = input.memory.outcome_of(kElectOwnLeaders);
            tried != nullptr && tried->last - tried->first >= kElections) {
            return done_with_warning(fmt::format("other brokers still lead {} of {}",
                                                 counted(away, "partition"), node->name));
        }
        return perform(input, {.name = kElectOwnLeaders, .nodes = {node->name}},
                       "returning the leadership");
    }
    return Decision::done();
}

Decision return_leadership(const StageInput& input) {
    const auto* const drain = maintenance_drain(input.seen.book, input.goal.nodes);
    if (auto requested = request_drain_end(input); !requested.is_done()) {
        return requested;
    }
    if (drain == nullptr) {
        return elect_own_leaders(input);
    }
    const auto state = drain_state_of(*drain);
    if (state.phase != DrainPhase::ended) {
        return Decision::wait("STAGE_RUNS", "returning the leadership");
    }
    auto elected = elect_own_leaders(input);
    return elected.is_done() && state.has_problem ? done_with_warning(state.message) : elected;
}

}  // namespace

std::string maintenance_reason(const std::string& host) {
    return kMaintenanceReason + host;
}

Result<Goal> maintenance_goal(const ClusterView& view, const std::string& host,
                              const std::vector<std::string>& nodes, bool allow_unavailable) {
    for (const auto& name : nodes) {
        const auto* const node = find_node(view, name);
        if (node != nullptr && is_fresh(view, node->heard) && node->intent == "stopped" &&
            node->incarnation.empty()) {
            continue;
        }
        if (const auto why = blocker_of_stop(view, name, allow_unavailable)) {
            return fail(ErrorKind::refused, why->message,
                        why->code == kNeverSpared ? kNeverSpared : kCannotSpareYet);
        }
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

void repeat_maintenance(Operation& operation, const MaintenanceRepeat& repeat, WallTime now) {
    auto& goal = operation.staged->goal;
    if (repeat.ends) {
        if (std::exchange(goal.step, kMaintenanceEnds) != kMaintenanceEnds) {
            operation.tell(now, "the end was requested by " + repeat.by);
        }
        return;
    }
    // The new caller may switch the host off too, so the host itself can no longer end this.
    if (const auto earlier = std::exchange(operation.by, repeat.by); earlier != repeat.by) {
        operation.tell(now, fmt::format("{} has taken it over from {}", repeat.by, earlier));
    }
    goal.allow_unavailable = goal.allow_unavailable || repeat.allow_unavailable;
    // Nothing has watched the nodes during a pause.
    if (auto* const stage = operation.staged->current();
        stage != nullptr && !acts(operation.state)) {
        stage->code.clear();
        stage->message.clear();
    }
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
        const auto& warnings = operation.staged->stages.back().items;
        return {"ended", fmt::format("the maintenance of host {} has ended{}", goal.host,
                                     warnings.empty() ? "" : "; warning: " + warnings.front())};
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
