// The log levels of a running broker or controller (KIP-412). They last until it restarts.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/exchange.hpp"

namespace ballast::kafka {

// The level of each logger that the node has created so far. "root" is the parent of all.
using Loggers = std::map<std::string, std::string>;

// `exchange` leads to that node. Errors of both: those of Exchange; refused (with Kafka's code).
boost::asio::awaitable<Result<Loggers>> read_loggers(Exchange& exchange, std::int32_t node,
                                                     CallLimit limit);
// Sets all or none. Without a level, they follow their parents again.
boost::asio::awaitable<Result<void>> set_loggers(Exchange& exchange, std::int32_t node,
                                                 std::vector<std::string> loggers,
                                                 std::optional<std::string> level, CallLimit limit);

}  // namespace ballast::kafka
