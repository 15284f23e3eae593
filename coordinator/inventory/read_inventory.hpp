// Reads an inventory from one broker.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "common/kafka/exchange.hpp"
#include "common/kafka/metadata.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast::coordinator {

// `limit` is that of each request; so many that a thousand topics take two. The exchange has
// negotiated and outlives the call. Errors: as Exchange::ask(). While a partition is
// under-replicated, a ZooKeeper-mode broker that is not the controller refuses with NOT_CONTROLLER.
boost::asio::awaitable<Result<Inventory>> read_inventory(kafka::Exchange& exchange,
                                                         kafka::CallLimit limit);

// These read parts of an inventory: the topics in `metadata`, and all quotas, ACLs and logins. The
// arguments outlive the call.
boost::asio::awaitable<Result<void>> add_topics(kafka::Exchange& exchange,
                                                const kafka::Metadata& metadata,
                                                Inventory& inventory, kafka::CallLimit limit);
boost::asio::awaitable<Result<void>> add_access(kafka::Exchange& exchange, Inventory& inventory,
                                                kafka::CallLimit limit);

// Replaces the replication factors of those topics that the inventory has.
void set_factors(Inventory& inventory, const std::map<std::string, std::int32_t>& factors);

boost::asio::awaitable<Result<ElrState>> read_elr_state(kafka::Exchange& exchange,
                                                        kafka::CallLimit limit);

}  // namespace ballast::coordinator
