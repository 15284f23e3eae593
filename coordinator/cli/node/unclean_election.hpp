// Unclean leader election for the partitions whose last in-sync replica lost its disk.
#pragma once

#include <functional>

#include "common/base/result.hpp"
#include "common/kafka/elect_leaders.hpp"

namespace ballast::cli {

// Succeeds if every partition has a leader now. The error's code is Kafka's.
Result<void> check_elected(const kafka::ElectionResults& results);

// Calls `elect` up to three times, with pauses, while its outcome is unknown. Kafka can elect a
// leader and still fail to respond in time; a second election then changes nothing.
Result<void> elect_until_answered(const std::function<Result<void>()>& elect,
                                  const std::function<bool()>& is_interrupted_in_pause);

}  // namespace ballast::cli
