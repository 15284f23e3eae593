// One step of an operation. Pure: what is known and what is meant in, what is meant next and
// the orders for it out. Called again and again it carries an operation to its end, whoever has
// called it before.
#pragma once

#include <chrono>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/operations/claims.hpp"
#include "coordinator/operations/clients/canaries.hpp"
#include "coordinator/operations/clients/client_check_state.hpp"
#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/operations/operation.hpp"
#include "coordinator/operations/order.hpp"
#include "coordinator/operations/quorum/quorum_state.hpp"
#include "coordinator/operations/restarts/restart_state.hpp"
#include "coordinator/operations/settings/settings_state.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// What a coordinator knows beside the journal, such as how long it has waited. It is gone with the
// process, which costs time and nothing else. A concern gets only the parts that it needs.
struct RuntimeState {
    ClaimState claims;
    RestartState restarts;
    LeaderState leaders;
    CanaryState canaries;
    ClientWatch clients;
    SettingsState settings;
    QuorumState quorum;
    MoveState moving;
    ProgressState progress;

    // Until now no order could leave: that nothing moved is nobody's fault.
    void excuse(SteadyTime now) {
        progress.last = now;
        for (auto& [name, node] : restarts.nodes) {
            node.moved = now;
        }
    }
    // Nothing is in hand any more, or waits for a person: only what clients felt last still counts.
    void rest() {
        *this = {.claims = {.quiet_from = claims.quiet_from},
                 .leaders = {.elected = leaders.elected, .served = leaders.served},
                 .clients = clients.rested()};
    }
};

Step advance(Operation& operation, RuntimeState& state, const Situation& situation);

// Passes an agent's answer to the concern that gave the order.
void note_answer(RuntimeState& state, const Order& order, const Result<OrderState>& answer,
                 std::chrono::milliseconds took = {});

}  // namespace ballast::coordinator
