// Finds out whether a small lag consists of records or only of transaction markers.
#pragma once

#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/usage/lag_tracker.hpp"

namespace ballast::coordinator {

// Returns a reader for one measurement. It blocks, fetches from at most 50 partitions within five
// seconds, and keeps nothing of the records. `brokers` and `clock` outlive it.
TailReader make_tail_reader(AskedBrokers& brokers, const Clock& clock);

}  // namespace ballast::coordinator
