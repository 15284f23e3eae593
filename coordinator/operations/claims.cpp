#include "coordinator/operations/claims.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

std::uint64_t take_charge(ClaimState& claims, const ClusterView& view, std::uint64_t kept,
                          SteadyTime now) {
    std::uint64_t seen = 0;
    for (const auto& node : view.nodes) {
        seen = std::max(seen, node.epoch);
    }
    if (seen > 0) {
        claims.quiet_from = now + kOrderObeyed;
    }
    return std::max(kept, seen) + 1;
}

bool is_next_in_charge(const ClusterView& view, std::uint64_t kept) {
    const auto is_known = [&](const NodeView& node) {
        return is_fresh(view, node.heard) && node.epoch <= kept;
    };
    return !view.agentless && kept > 0 && !view.nodes.empty() &&
           std::ranges::all_of(view.nodes, is_known);
}

// Every agent that is heard must have our epoch, and its report must say so: what an earlier
// coordinator had ordered is then in the report, too. One that is silent counts as down.
void claim_agents(const ClaimState& claims, const Situation& now, Step& step) {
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
        step.orders.push_back(
            ClaimOrder{.node = node.name, .command_id = fmt::format("claim-{}", now.epoch)});
        const auto refused = claims.refusals.find(node.name);
        step.waits.push_back(
            {.code = "TAKING_OVER",
             .message =
                 fmt::format("this coordinator is taking control of {}{}", node.name,
                             refused == claims.refusals.end()
                                 ? ""
                                 : (now.view.agentless ? ", but " : ", but the agent refuses: ") +
                                       refused->second),
             .node = node.name});
    }
}

void on_claim_answer(ClaimState& claims, const ClaimOrder& order,
                     const Result<OrderState>& answer) {
    claims.refusals.erase(order.node);
    if (is_refusal(answer)) {
        claims.refusals[order.node] = answer.error().message;
    }
}

}  // namespace ballast::coordinator
