// How many brokers `up` starts at once. Too many JVMs on few cores miss their registration, exit,
// and start again. Pure.
#pragma once

#include "coordinator/cli/up/readiness_verdict.hpp"

namespace ballast::cli {

// Voters and ZooKeeper servers start together, and need no place.
std::size_t start_places(std::size_t cores);
std::size_t free_start_places(const std::vector<NodeWatch>& nodes, std::size_t places,
                              SteadyTime now);

}  // namespace ballast::cli
