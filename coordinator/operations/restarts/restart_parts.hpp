// The parts of the runtime state that restarts use.
#pragma once

#include "common/base/clock.hpp"
#include "coordinator/operations/clients/canaries.hpp"
#include "coordinator/operations/clients/client_check_state.hpp"
#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/restarts/restart_state.hpp"

namespace ballast::coordinator {

struct RestartParts {
    RestartState& restarts;
    LeaderState& leaders;   // They leave a broker before its stop, and return after its start.
    CanaryState& canaries;  // These two can hold up the next batch.
    ClientWatch& clients;
    SteadyTime quiet_from;  // as in ClaimState
};

}  // namespace ballast::coordinator
