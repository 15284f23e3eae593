// Only one coordinator acts: it claims every agent with a higher epoch before anything else. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "common/base/clock.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

struct ClaimState {
    SteadyTime quiet_from{};  // By then, the orders of earlier coordinators have expired.
    std::map<std::string, std::string, std::less<>> refusals;  // by node
};

// The epoch with which a coordinator takes charge: one above the last that was `kept` and all that
// an agent has seen, so that a lost journal does no harm.
std::uint64_t take_charge(ClaimState& claims, const ClusterView& view, std::uint64_t kept,
                          SteadyTime now);

// Whether the agents last obeyed the coordinator whose journal has the epoch `kept`. Any other one
// takes charge only for an operation, so that a forgotten coordinator fences nobody by starting.
bool is_next_in_charge(const ClusterView& view, std::uint64_t kept);

// Adds a wait to the step for each agent that is not claimed yet.
void claim_agents(const ClaimState& claims, const Situation& now, Step& step);

void on_claim_answer(ClaimState& claims, const ClaimOrder& order, const Result<OrderState>& answer);

}  // namespace ballast::coordinator
