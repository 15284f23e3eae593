// The recovery of a KRaft quorum. An operation makes this change, so it has no request of its own.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "coordinator/guard/effect.hpp"

namespace ballast::guard {

struct QuorumRecovery {
    std::vector<std::string> lost_nodes;
    // Where the surviving metadata log ends.
    std::int64_t epoch = 0;
    std::int64_t offset = 0;
};

Effects effects_of(const QuorumRecovery& change);

}  // namespace ballast::guard
