// Registrations of KRaft nodes: DescribeCluster (key 60) version 2, which lists fenced brokers from
// Kafka 4.0 on (KIP-1073), UnregisterBroker (key 64) and UnregisterController (key 94) version 0.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/exchange.hpp"

namespace ballast::kafka {

std::string encode_describe_fenced_brokers();
// The IDs of the fenced brokers. Errors: invalid; refused, with Kafka's message.
Result<std::vector<std::int32_t>> decode_fenced_brokers(std::string_view body);

std::string encode_unregister_broker(std::int32_t broker);
// False if the broker was not registered. Errors: invalid; refused, with Kafka's message.
Result<bool> decode_unregister_broker(std::string_view body);
// False if the controller was not registered. Errors: as above.
Result<bool> decode_unregister_controller(std::string_view body);

// Empty if this Kafka version cannot list them.
boost::asio::awaitable<Result<std::optional<std::vector<std::int32_t>>>> ask_fenced_brokers(
    Exchange& exchange, CallLimit limit);

// The request has no broker epoch, so it also unregisters a broker that runs: the caller checks.
boost::asio::awaitable<Result<bool>> unregister_broker(Exchange& exchange, std::int32_t broker,
                                                       CallLimit limit);

// This needs kUnregistersControllers. A controller that still runs registers again.
boost::asio::awaitable<Result<bool>> unregister_controller(Exchange& exchange,
                                                           std::int32_t controller,
                                                           CallLimit limit);

}  // namespace ballast::kafka
