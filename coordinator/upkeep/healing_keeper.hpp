// Starts the operations that healing.hpp asks for, and reports dead brokers in `health`.
#pragma once

#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

struct HealingParts {
    UpkeepParts upkeep;
    const OperationBook& book;
    std::function<boost::asio::awaitable<Result<Operation>>(OperationRequest)> begin;
};

// Runs for as long as the event loop does.
boost::asio::awaitable<void> keep_healing(HealingParts parts);

}  // namespace ballast::coordinator
