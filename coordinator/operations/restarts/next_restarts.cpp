#include "coordinator/operations/restarts/next_restarts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "coordinator/operations/clients/canaries.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/leaders/handover.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/operations/restarts/repair_starts.hpp"
#include "coordinator/plan/changes/controller_switch.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/node_rule.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kPasses{30};  // what an agent tells for less may be a moment's

RollPlan plan_rest(const Operation& operation, const ClusterView& view, RollRole role) {
    auto options = operation.work.options;
    options.role = role;
    options.policy = stop_policy(operation);
    options.nodes.clear();
    for (const auto& node : operation.nodes) {
        if (node.turn == Turn::waiting && is_of(node.role, role)) {
            options.nodes.push_back(node.name);
        }
    }
    return options.nodes.empty() ? RollPlan{} : plan_roll(view, options);
}

bool are_only_brokers_left(const Operation& operation) {
    return std::ranges::none_of(operation.nodes, [](const OperationNode& node) {
        return node.turn == Turn::waiting && node.role != Role::kafka;
    });
}

// What another document does to brokers is seen at one of them.
bool shows_document_first(const Operation& operation, const Batch& batch) {
    const auto has_shown = [](const OperationNode& node) {
        return node.role == Role::kafka && node.turn == Turn::done && node.note.empty();
    };
    const auto& work = operation.work;
    return (!work.document.revision.empty() || !work.options.kafka_version.empty()) &&
           batch.nodes.size() > 1 && std::ranges::none_of(operation.nodes, has_shown);
}

// Waiting does not mend that, and a person has to know of it.
void halt_where_none_would_start(Operation& operation, RestartState& restarts, const Situation& now,
                                 const Step& step) {
    std::set<std::string_view> refused;
    std::set<std::string_view> stuck;
    for (const auto& blocker : step.waits) {
        refused.insert(blocker.node);
        if (blocker.code == kCannotStartAgain) {
            stuck.insert(blocker.node);
        }
    }
    if (stuck.empty() || stuck.size() < refused.size()) {
        restarts.none_would_start.reset();
        return;
    }
    const auto since = restarts.none_would_start.value_or(now.now);
    restarts.none_would_start = since;
    if (now.now - since >= kPasses) {
        const auto told = std::ranges::find(step.waits, kCannotStartAgain, &Blocker::code);
        give_up(operation, now.wall, kCannotStartAgain, told->message);
    }
}

// The operation ends if this lasts, so that it does not hold up repairs and certificate renewals.
bool waits_for_controller_port(Operation& operation, const Batch& batch, RestartState& restarts,
                               const Situation& now, Step& step) {
    constexpr std::chrono::seconds kBlockedPortPatience{60};
    constexpr std::chrono::minutes kAnnouncementPatience{5};
    const auto since = std::exchange(restarts.switch_refused, std::nullopt).value_or(now.now);
    const auto blocked = std::exchange(restarts.port_blocked, std::nullopt).value_or(now.now);
    if (operation.work.kind != OperationKind::apply) {
        return false;
    }
    const auto next = document::read_accepted(operation.work.document.text, "");
    auto blockers =
        next ? controller_switch_blockers(now.view, *next, batch.nodes) : std::vector<Blocker>();
    if (blockers.empty()) {
        return false;
    }
    restarts.switch_refused = since;
    const auto& first = blockers.front();
    const bool is_blocked = first.code == kControllerPortBlocked;
    if (is_blocked) {
        restarts.port_blocked = blocked;
    }
    if (now.now - since >= kAnnouncementPatience ||
        (is_blocked && now.now - blocked >= kBlockedPortPatience)) {
        give_up(operation, now.wall, first.code,
                fmt::format("{}, so no further node is switched to that port. {}, and apply the "
                            "configuration again",
                            first.message,
                            is_blocked ? "Allow the port between all nodes"
                                       : "Check the controllers with `ballast health`"));
    }
    step.waits = std::move(blockers);
    return true;
}

// A broker that has handed over in vain gets its leaders back, because it still serves the clients.
bool have_leaders_returned(const Operation& operation, const RestartParts& parts,
                           const Situation& now, Step& step) {
    std::vector<std::size_t> away;
    bool has_handed_over = false;
    for (const auto& node : operation.nodes) {
        if (const auto* const seen = find_node(now.view, node.name);
            node.turn == Turn::waiting && node.tries > 0 && seen != nullptr && seen->ready) {
            has_handed_over = true;
            std::ranges::copy(led_by_others(now.view.kafka, seen->id), std::back_inserter(away));
        }
    }
    if (has_handed_over && !operation.handover.reordered.empty()) {
        step.waits.push_back({.code = "LEADERS_AWAY", .message = "restoring the replica order"});
        return false;
    }
    skip_warm_up(parts.leaders);
    return return_leaders(std::move(away), parts.leaders, parts.canaries.clients_may_wait, now,
                          step) != LeadersReturn::under_way;
}

}  // namespace

std::optional<Batch> next_restarts(Operation& operation, const RestartParts& parts,
                                   const Situation& now, Step& step) {
    if (waits_for_declarations(operation, now, step)) {
        return std::nullopt;
    }
    auto blocker = just_gone_silent(now.view);
    if (!blocker && waits_for_restarted_node(operation, now, step)) {
        return std::nullopt;
    }
    if (!blocker) {
        // The calm between two batches passes during the watch.
        blocker = clients_object(operation, parts.canaries, now);
        // A handover stops nothing, so it runs while the last return of leaders is still judged.
        parts.restarts.awaits_canaries = false;
        if (!blocker) {
            blocker = pause_after_elections(parts.canaries, parts.leaders, now);
            if (blocker && hands_over_leaders(now.view) && are_only_brokers_left(operation)) {
                parts.restarts.awaits_canaries = true;
                blocker.reset();
            }
        }
        if (waits_for_clients(operation, parts,
                              hands_over_leaders(now.view) && are_only_brokers_left(operation), now,
                              step) ||
            awaits_usual_traffic(operation, parts.clients, now, step)) {
            return std::nullopt;
        }
    }
    if (blocker) {
        step.waits = {*std::move(blocker)};
        return std::nullopt;
    }
    // Who keeps the metadata first: brokers wait until all of them had their turn.
    const auto waits = [&](Role role) {
        return std::ranges::any_of(operation.nodes, [role](const auto& node) {
            return node.turn == Turn::waiting && node.role == role;
        });
    };
    const auto next = waits(Role::zookeeper)    ? RollRole::zookeeper
                      : waits(Role::controller) ? RollRole::controller
                                                : RollRole::kafka;
    const bool servers_wait = next != RollRole::kafka;
    const auto plan = plan_rest(operation, now.view, next);
    if (plan.batches.empty()) {
        step.waits = plan.refused;
        halt_where_none_would_start(operation, parts.restarts, now, step);
        return std::nullopt;
    }
    parts.restarts.none_would_start.reset();
    auto batch = plan.batches.front();
    if (shows_document_first(operation, batch)) {
        batch.nodes.resize(1);
        batch.why += "; one node goes first to verify the new configuration";
    }
    // Said by the same facts and another function: a plan alone stops no broker.
    const auto may = may_stop(now.view, batch.nodes, stop_policy(operation));
    if (may.answer != Answer::yes) {
        step.waits = may.blockers;
        return std::nullopt;
    }
    if (waits_for_controller_port(operation, batch, parts.restarts, now, step)) {
        return std::nullopt;
    }
    const auto later = servers_wait ? plan_rest(operation, now.view, RollRole::kafka) : RollPlan{};
    if (plan.refused.empty() && later.refused.empty()) {
        operation.expected_left = plan.expected + later.expected;
    }
    tell_blind_spots(operation, now);
    return batch;
}

bool waits_for_clients(Operation& operation, const RestartParts& parts, bool may_hand_over,
                       const Situation& now, Step& step) {
    using enum ClientVerdict::Outcome;
    const auto outcome = judge_restarted(operation, parts.clients, now, step).outcome;
    if (outcome == watching && may_hand_over) {
        step.waits.pop_back();
        return false;
    }
    if (outcome == failed && have_leaders_returned(operation, parts, now, step)) {
        halt_rolling_change(operation, parts.clients, now.wall);
    }
    return outcome != passed;
}

StopPolicy stop_policy(const Operation& operation) {
    auto policy = operation.work.options.policy;
    policy.has_new_configuration = operation.work.kind == OperationKind::apply;
    return policy;
}

bool can_restart_the_rest(const Operation& operation, const ClusterView& view) {
    const auto plan = plan_rest(operation, view, RollRole::all);
    return plan.refused.empty() && !plan.batches.empty();
}

}  // namespace ballast::coordinator
