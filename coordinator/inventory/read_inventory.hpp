// Reads an inventory from one broker.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "common/kafka/exchange.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast::coordinator {

// `limit` is that of each request; so many that a thousand topics take two. The exchange has
// negotiated and outlives the call. Errors: as Exchange::ask(). While a partition is
// under-replicated, a ZooKeeper-mode broker that is not the controller refuses with NOT_CONTROLLER.
boost::asio::awaitable<Result<Inventory>> read_inventory(kafka::Exchange& exchange,
                                                         kafka::CallLimit limit);

boost::asio::awaitable<Result<ElrState>> read_elr_state(kafka::Exchange& exchange,
                                                        kafka::CallLimit limit);

}  // namespace ballast::coordinator
