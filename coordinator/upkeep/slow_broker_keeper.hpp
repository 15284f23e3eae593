// Sends the stops that slow_broker_healing.hpp asks for.
#pragma once

#include "coordinator/admin/admin_work.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/plan/stops/departures.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

struct SlowBrokerParts {
    UpkeepParts upkeep;
    const OperationBook& book;
    Departures& departures;
    Administer administer;
};

// Runs for as long as the event loop does.
boost::asio::awaitable<void> keep_slow_brokers_out(SlowBrokerParts parts);

}  // namespace ballast::coordinator
