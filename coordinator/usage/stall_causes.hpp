// Finds out whether open transactions hold back the stalled groups.
#pragma once

#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/usage/lag_tracker.hpp"

namespace ballast::coordinator {

// It examines the longest stall of each group that gets a finding. Blocks.
void find_holding_transactions(AskedBrokers& brokers, std::vector<GroupLag>& groups,
                               const Clock& clock);

}  // namespace ballast::coordinator
