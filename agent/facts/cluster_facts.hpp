// What ZooKeeper says of a broker and its cluster, asked while the broker is down.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "agent/recovery/start_facts.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// With the `logs` that the broker has ("orders-3") it also reads the states of all partitions that
// should have one there and have none. Topics that are being deleted do not count: that ends only
// when the broker is back. Whatever fails leaves what was asked for unknown, with the words why;
// `seen_for` is RegistrationWatch's. Ends within `limit`, and half a second more where the farewell
// to the server is not answered.
boost::asio::awaitable<ClusterFacts> gather_cluster(NodeIdentity identity,
                                                    std::optional<std::set<std::string>> logs,
                                                    std::chrono::milliseconds limit);

// Where the registered brokers have that listener: "127.10.2.1:9091", in no order.
// Errors: as zookeeper::Session has them.
boost::asio::awaitable<Result<std::vector<std::string>>> broker_addresses(
    NodeIdentity identity, std::string listener, std::chrono::milliseconds limit);

}  // namespace ballast::agent
