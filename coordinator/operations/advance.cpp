#include "coordinator/operations/advance.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/agent_api/dynamic_settings.hpp"
#include "coordinator/operations/clients/canaries.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/node_rule.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::array<std::string_view, 18> kOrders{
    "claim",    "restart",     "elect",         "canary",       "upgrade_agent", "offer",
    "set",      "move",        "limit",         "limit_topics", "stop",          "hand_back",
    "add_vote", "remove_vote", "move_on_disks", "reorder",      "try_settings",  "store_settings"};
// An agent's refusals that waiting does not mend: of its clock or its disk, or since its broker
// judges otherwise than the cluster's view does.
constexpr std::array<std::string_view, 6> kNoRemedyButAPerson{
    "CLOCKS_DIFFER",   "EXPIRED",      "NOT_KEPT",
    "NOT_CARRIED_OUT", "DISKS_SILENT", "NO_REPLICA_TO_SPARE"};
constexpr std::array<std::string_view, 7> kPhases{"waiting", "stopping", "starting", "catching_up",
                                                  "leading", "moving",   "done"};

// Every agent that is heard must have our epoch, and its report must say so: what an earlier
// coordinator had ordered is then in the report, too. One that is silent counts as down.
void claim_agents(const Attention& attention, const Situation& now, Step& step) {
    for (const auto& node : now.view.nodes) {
        if (!is_fresh(now.view, node.heard) || node.epoch == now.epoch) {
            continue;
        }
        if (node.epoch > now.epoch) {
            step.fenced = true;
            step.waits = {
                {.code = "FENCED",
                 .message = fmt::format(
                     "another coordinator (epoch {}) now controls {}, so this one (epoch {}) has "
                     "stopped sending commands; stop its process so that a new one can take over",
                     node.epoch, node.name, now.epoch),
                 .node = node.name}};
            step.orders.clear();
            return;
        }
        step.orders.push_back({.kind = OrderKind::claim,
                               .node = node.name,
                               .command_id = fmt::format("claim-{}", now.epoch),
                               .incarnation = {},
                               .reason = {},
                               .partitions = {}});
        const auto refused = attention.claims_refused.find(node.name);
        step.waits.push_back(
            {.code = "TAKING_OVER",
             .message =
                 fmt::format("this coordinator is taking control of {}{}", node.name,
                             refused == attention.claims_refused.end()
                                 ? ""
                                 : (now.view.agentless ? ", but " : ", but the agent refuses: ") +
                                       refused->second),
             .node = node.name});
    }
}

void note_move_answer(MoveAttention& moving, const Order& order, const Result<OrderState>& answer,
                      bool refused) {
    const auto problem = answer ? std::string() : answer.error().message;
    if (order.kind == OrderKind::move && !order.moves.empty() && order.moves.front().to.empty()) {
        moving.cancel_problem = problem;
    } else if (order.kind == OrderKind::move || order.kind == OrderKind::move_on_disks) {
        moving.problem = refused ? problem : std::string();
        moving.is_list_invalid = !answer && answer.error().code == "INVALID_REPLICA_ASSIGNMENT";
    } else if (order.kind == OrderKind::limit || order.kind == OrderKind::limit_topics) {
        const bool sets = order.limit > 0 || !order.throttled.empty();
        moving.unanswered -= sets && (answer || refused) && moving.unanswered > 0 ? 1U : 0U;
        if (!answer) {
            moving.throttle_problem = problem;
        } else if (order.kind == OrderKind::limit) {
            moving.limits[order.broker] = order.limit;
        } else {
            moving.throttled = {order.throttled.begin(), order.throttled.end()};
            moving.topics = order.throttled.empty() ? MoveAttention::Topics::free
                                                    : MoveAttention::Topics::limited;
        }
    }
}

}  // namespace

std::string_view to_string(OrderKind kind) {
    return kOrders.at(static_cast<std::size_t>(kind));
}

std::string_view to_string(NodePhase phase) {
    return kPhases.at(static_cast<std::size_t>(phase));
}

NodePhase phase_of(Turn turn) {
    return turn == Turn::waiting ? NodePhase::waiting
           : turn == Turn::done  ? NodePhase::done
                                 : NodePhase::stopping;
}

std::uint64_t take_charge(Attention& attention, const ClusterView& view, std::uint64_t kept,
                          SteadyTime now) {
    std::uint64_t seen = 0;
    for (const auto& node : view.nodes) {
        seen = std::max(seen, node.epoch);
    }
    if (seen > 0) {
        attention.quiet_from = now + kOrderObeyed;
    }
    return std::max(kept, seen) + 1;
}

Step advance(Operation& operation, Attention& attention, const Situation& situation) {
    Step step;
    if (acts(operation.state)) {
        const auto& turns = row_of(operation.work.kind).turns;
        if (turns.is_felt()) {
            note_waits(operation, situation.view);
        }
        note_stage(operation, attention, situation.now);
        claim_agents(attention, situation, step);
        if (step.waits.empty()) {
            restore_replica_orders(operation, attention.reorders, situation, step.orders);
            take_turns(turns, operation, attention, situation, step);
        }
        watch_progress(operation, attention, situation, step);
        if (turns.is_felt() && !step.fenced) {
            keep_canaries(attention, situation, step);
        }
    }
    for (std::size_t i = step.phases.size(); i < operation.nodes.size(); ++i) {
        step.phases.push_back(phase_of(operation.nodes[i].turn));
    }
    return step;
}

void note_answer(Attention& attention, const Order& order, const Result<OrderState>& answer,
                 std::chrono::milliseconds took) {
    const bool refused = !answer && answer.error().kind != ErrorKind::unreachable &&
                         answer.error().kind != ErrorKind::timed_out;
    if (order.kind == OrderKind::claim) {
        attention.claims_refused.erase(order.node);
        if (refused) {
            attention.claims_refused[order.node] = answer.error().message;
        }
    }
    if (!order.controllers.empty() || order.kind == OrderKind::stop) {
        attention.quorum.problem = answer ? std::string() : answer.error().message;
        attention.quorum.is_handed_back = answer && order.kind == OrderKind::hand_back;
    }
    note_move_answer(attention.moving, order, answer, refused);
    if (order.kind == OrderKind::move && (answer || answer.error().kind == ErrorKind::timed_out)) {
        attention.moving.request.note_request(order.moves.size(), took);
    }
    const auto node = attention.nodes.find(order.node);
    if (order.kind == OrderKind::store_settings) {
        attention.stored_settings.is_done = answer.has_value();
        attention.stored_settings.problem = answer ? "" : answer.error().message;
    }
    if ((order.kind == OrderKind::set || order.kind == OrderKind::try_settings) &&
        node != attention.nodes.end()) {
        node->second.has_settings = answer == OrderState::done;
        node->second.settings_refusal = refused ? answer.error().message : "";
    }
    const bool is_for_turn =
        order.kind == OrderKind::restart || order.kind == OrderKind::upgrade_agent;
    if (!is_for_turn || node == attention.nodes.end()) {
        return;
    }
    node->second.disobeys =
        refused &&
        std::ranges::find(kNoRemedyButAPerson, answer.error().code) != kNoRemedyButAPerson.end();
    node->second.would_not_start = refused && answer.error().code == kCannotStartAgain;
    if (answer) {
        node->second.taken = true;
        node->second.obeyed = *answer == OrderState::done;
    } else if (refused && answer.error().code != "WRONG_INCARNATION") {
        // Else another JVM runs already, as the next report will tell.
        node->second.refusal = answer.error().message;
    }
}

}  // namespace ballast::coordinator
