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

// The start of a broker whose disk was lost during a recovery, and has returned.
struct ReturnAfterRecovery {
    std::string node;
    std::int64_t epoch = 0;  // of that recovery
};

Effects effects_of(const QuorumRecovery& change);
Effects effects_of(const ReturnAfterRecovery& change);

}  // namespace ballast::guard
