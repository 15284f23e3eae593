// What one look into a JVM has read for its symptoms.
#pragma once

#include <optional>
#include <vector>

#include "agent/symptoms/client_history.hpp"
#include "agent/symptoms/gauge_table.hpp"
#include "agent/symptoms/voter_state.hpp"

namespace ballast::agent {

struct JvmReadings {
    std::vector<GaugeReading> gauges;
    std::optional<ClientCounts> clients;
    std::optional<VoterReading> voter;
};

}  // namespace ballast::agent
