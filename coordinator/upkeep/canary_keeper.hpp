// Sends the probes that canary_watch.hpp asks for, unless `canary.enabled` is false, and
// keeps the topic on the cluster's brokers.
#pragma once

#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop does.
boost::asio::awaitable<void> keep_canary(UpkeepParts upkeep, const OperationBook& book);

}  // namespace ballast::coordinator
