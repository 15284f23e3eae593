// Log levels of a running broker, through its agent: Kafka's own admin API (KIP-412). They last
// until the broker restarts.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/result.hpp"
#include "common/kafka/loggers.hpp"

namespace ballast {

using kafka::Loggers;

// The level in upper case. DEFAULT means the level of the parent logger. Errors: invalid.
Result<std::string> check_logger_level(const std::string& word);

// Both outlive their calls. Errors: as agent_api::relay(), refused (code is Kafka's).
boost::asio::awaitable<Result<Loggers>> read_loggers(agent_api::Agent& agent, std::int32_t broker);
// All or none. Empty level: back to what the loggers above them say.
boost::asio::awaitable<Result<void>> set_loggers(agent_api::Agent& agent, std::int32_t broker,
                                                 const std::vector<std::string>& loggers,
                                                 const std::optional<std::string>& level);

// The one of that name; where there is none, all below it ("kafka.controller" of
// "kafka.controller.KafkaController"), since a broker changes only those that it has made. Pure.
std::vector<std::string> loggers_meant(const Loggers& loggers, const std::string& name);

}  // namespace ballast
