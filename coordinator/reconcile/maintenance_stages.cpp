#include "coordinator/reconcile/maintenance_stages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "common/agent_api/stop_purpose.hpp"
#include "common/base/advice.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/maintenance_advice.hpp"
#include "coordinator/plan/stops/settled.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kDrainLeadersStage = "drain-leaders";
constexpr std::string_view kStartStage = "start";
// Any Decision::remaining that can be measured is lower than this.
constexpr std::int64_t kUnmeasured = INT64_MAX - 1;
constexpr const char* kStartBlocked = "START_BLOCKED";
constexpr const char* kNeverSpared = "NOT_SAFE";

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

// How long a wait has gone without a new low of Decision::remaining.
SteadyTime::duration time_without_progress(const StageInput& input, std::int64_t remaining) {
    const auto& least = input.memory.least_remaining;
    return least && remaining >= *least ? input.seen.now - input.memory.improved
                                        : SteadyTime::duration{};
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

// The host may stay switched off for any time, and the command has its own timeout.
Decision wait_patiently(std::string code, std::string message) {
    auto decision = Decision::wait(std::move(code), std::move(message));
    decision.is_patient = true;
    return decision;
}

// As for an eviction, each role is judged by itself.
std::optional<Blocker> blocker_of_stop(const ClusterView& view, const std::string& node,
                                       const StopPolicy& policy) {
    const auto may = may_stop(view, {&node, 1}, policy.for_each_role());
    if (may.answer == Answer::yes) {
        return std::nullopt;
    }
    auto blocker = may.blockers.front();
    if (may_stop(view, {&node, 1}, policy.for_each_role().with_consent()).answer == Answer::yes) {
        blocker.code = kNeverSpared;
        blocker.message += fmt::format("; waiting does not change that, and {} accepts it",
                                       flag_for(Risk::unavailable));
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

// A drain that keeps causing its own obstacle must not be repeated for ever.
bool may_queue_again(const StageInput& input) {
    constexpr int kMostRepeats = 3;
    int repeats = 0;
    for (const auto& earlier : std::views::reverse(input.seen.book.all())) {
        if (earlier.staged && earlier.staged->goal.host == input.goal.host &&
            earlier.id != input.operation.id) {
            if (!is_queued_again(earlier)) {
                break;
            }
            ++repeats;
        }
    }
    return repeats < kMostRepeats;
}

// What is in the way may need a repair, which this operation keeps out. The start begins again only
// if it has stopped nothing yet.
Decision wait_or_undo(const StageInput& input, const Blocker& why, bool is_first_stop) {
    constexpr std::chrono::seconds kBlocked{30};
    const auto remaining =
        why.partitions.count == 0 ? kUnmeasured : static_cast<std::int64_t>(why.partitions.count);
    if (time_without_progress(input, remaining) >= kBlocked) {
        return Decision::fail(
            is_first_stop && may_queue_again(input) ? kStartBlocked : kCannotSpareYet,
            "it is undone, so that the cluster can be repaired: " + why.message);
    }
    auto decision = Decision::wait(why.code, why.message);
    decision.remaining = remaining;
    return decision;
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
            // Once a node may have stopped, a cancel could not start it without its agent.
            const Blocker silence{.code = "NODE_SILENT", .message = describe_silence(view, *node)};
            return of_brokers && node->intent == "running" &&
                           input.memory.outcome_of(kStopForMaintenance) == nullptr
                       ? wait_or_undo(input, silence, false)
                       : Decision::wait(silence.code, silence.message);
        }
        if (node->intent != "stopped") {
            if (const auto why = blocker_of_stop(view, node->name, input.goal.policy)) {
                return why->code == kNeverSpared ? Decision::halt(why->code, why->message)
                                                 : wait_or_undo(input, *why, of_brokers);
            }
            if (const auto why = other_host_in_the_way(view, input.seen.book, input.goal.host)) {
                return wait_or_undo(input, {.code = kCannotSpareYet, .message = *why}, of_brokers);
            }
            return perform(input, {.name = kStopForMaintenance, .nodes = {node->name}},
                           "stopping " + node->name);
        }
        if (!node->incarnation.empty()) {
            return Decision::wait("STAGE_RUNS", node->name + " is shutting down");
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

bool is_back(const ClusterView& view, const NodeView& node) {
    const auto* const voter = runs_kafka(node.role) ? find_voter(view, node.id) : nullptr;
    return all_serve(view, {node.name}) && (voter == nullptr || voter->follows);
}

// The maintenance holds the cluster only while `remaining` falls. After that it keeps waiting, but
// lets other operations run, because one of them may be the repair that it waits for.
Decision wait_while_improving(const StageInput& input, Decision decision, std::int64_t remaining,
                              const Stall& stall) {
    const std::chrono::seconds patience{stall.is_explained ? 10 : 60};
    const bool was_stalled = input.stage.code == kMaintenanceStalled;
    if (time_without_progress(input, remaining) >= patience ||
        (was_stalled && remaining >= input.memory.least_remaining.value_or(remaining))) {
        decision = wait_patiently(
            kMaintenanceStalled,
            fmt::format("{}. Other operations may run meanwhile; `ballast operations cancel {}` "
                        "stops this wait and leaves the nodes running",
                        stall.message, input.operation.id));
    }
    decision.remaining = remaining;
    return decision;
}

// Each node that does not serve counts for more than all logs and partitions.
constexpr std::int64_t kRemainingPerNode = std::int64_t{1} << 40U;

// A report from before this stage may also be from before the stop.
Decision await_in_sync(const StageInput& input) {
    const auto& view = input.seen.view;
    const auto wait = [&](const char* code, const std::string& message) {
        return wait_while_improving(input, Decision::wait(code, message), kUnmeasured,
                                    {message + "; run `ballast health`"});
    };
    auto done = Decision::done();
    std::vector<const NodeView*> starting;
    const NodeView* broker = nullptr;
    std::int64_t remaining = 0;
    for (const auto* const node : own_nodes(input)) {
        if (!is_fresh(view, node->heard) || *node->heard <= input.memory.began) {
            return wait("NODE_SILENT", "waiting for a report from " + node->name);
        }
        if (node->stopped_for == agent_api::kForQuorumRecovery) {
            return wait("NODES_START", node->name + " is stopped for the recovery of the quorum");
        }
        if (node->intent == "stopped") {
            done.items.push_back(fmt::format(
                "{0} stays stopped, because this maintenance did not stop it; `ballast node start "
                "{0}` starts it",
                node->name));
        } else if (!is_back(view, *node)) {
            starting.push_back(node);
            remaining += kRemainingPerNode - node->recovered;
        } else if (node->role == Role::kafka) {
            broker = node;
        }
    }
    if (!starting.empty()) {
        const auto held = std::ranges::find(starting, node_state::kHeld, &NodeView::state);
        const auto& node = held == starting.end() ? *starting.front() : **held;
        const auto message = fmt::format("{} is {}{}", node.name, node.state,
                                         node.reason.empty() ? "" : ": " + node.reason);
        return wait_while_improving(input, Decision::wait("NODES_START", message), remaining,
                                    explain_not_serving(node));
    }
    if (broker == nullptr) {
        return done;
    }
    if (!has_fresh_metadata(view) || view.kafka.taken <= input.memory.began) {
        return wait("NOT_KNOWN", "waiting for Kafka's metadata");
    }
    const auto behind = catching_up(view.kafka.partitions, broker->id);
    const auto message = fmt::format("{} is catching up on {}", broker->name, words(behind));
    return behind.count == 0 ? done
                             : wait_while_improving(input, Decision::wait("CATCHING_UP", message),
                                                    static_cast<std::int64_t>(behind.count),
                                                    explain_out_of_sync(view, *broker));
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

std::optional<std::string> other_host_in_the_way(const ClusterView& view, const OperationBook& book,
                                                 const std::string& host) {
    for (const auto& other : book.all()) {
        if (other.work.kind != OperationKind::maintenance || is_over(other.state) ||
            other.staged->goal.host == host) {
            continue;
        }
        const auto is_away = [&](const std::string& name) {
            const auto* const node = find_node(view, name);
            if (node == nullptr || (node->intent == "stopped" && node->stopped_for.empty())) {
                return false;
            }
            // Without a known fault, a large partition may still be catching up.
            return !is_back(view, *node) ||
                   (node->role == Role::kafka &&
                    catching_up(view.kafka.partitions, node->id).count > 0 &&
                    !explain_out_of_sync(view, *node).is_explained);
        };
        if (std::ranges::any_of(other.staged->goal.nodes, is_away)) {
            return fmt::format("waiting for host {}, which is in maintenance ({}): {}",
                               other.staged->goal.host, other.id,
                               maintenance_status(other).message);
        }
    }
    return std::nullopt;
}

bool is_queued_again(const Operation& operation) {
    return operation.code == kStartBlocked;
}

// Once the host may be switched off, that can happen at any moment, so its nodes stay stopped.
std::string cancel_consequence(const Staged& staged) {
    const auto* const released = staged.find(kAwaitEndStage);
    const auto* const started = staged.find(kStartStage);
    if (released == nullptr || started == nullptr || released->attempts == 0) {
        return "the drain ends, and the nodes that the maintenance has stopped start again";
    }
    return started->state == StageState::done
               ? fmt::format("the drain ends, and the nodes of host {} keep running",
                             staged.goal.host)
               : fmt::format("the stopped nodes ({}) stay so until `ballast maintenance end {}`",
                             join(staged.goal.nodes, ", "), staged.goal.host);
}

Result<Goal> maintenance_goal(const ClusterView& view, const std::string& host,
                              const std::vector<std::string>& nodes, const StopPolicy& policy) {
    for (const auto& name : nodes) {
        const auto* const node = find_node(view, name);
        if (node != nullptr && is_fresh(view, node->heard) && node->intent == "stopped" &&
            node->incarnation.empty()) {
            continue;
        }
        if (const auto why = blocker_of_stop(view, name, policy)) {
            return fail(ErrorKind::refused, why->message,
                        why->code == kNeverSpared ? kNeverSpared : kCannotSpareYet);
        }
    }
    return Goal{.policy = policy, .nodes = nodes, .host = host};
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
        has_leftovers = has_leftovers ||
                        (node != nullptr && node->stopped_for == agent_api::for_maintenance(host));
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
            {kStartStage, "start the nodes", request_starts},
            {"catch-up", "wait until the nodes are in sync", await_in_sync},
            {"return-leaders", "return the leadership", return_leadership}};
}

Decision cancel_maintenance(const StageInput& input) {
    const bool was_released = input.operation.staged->find(kAwaitEndStage)->attempts > 0;
    if (auto ended = request_drain_end(input); !ended.is_done()) {
        return ended;
    }
    return was_released ? Decision::done(cancel_consequence(*input.operation.staged))
                        : request_starts(input);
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
    if (repeat.consent.unavailable) {
        goal.policy = StopPolicy::of(repeat.consent);
    }
    // Nothing has watched the nodes during a pause.
    if (auto* const stage = operation.staged->current();
        stage != nullptr && !acts(operation.state)) {
        stage->code.clear();
        stage->message.clear();
    }
}

}  // namespace ballast::coordinator
