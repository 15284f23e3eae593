// Reads a broker's client traffic for each topic from its agent.
#pragma once

#include <set>
#include <unordered_map>
#include "common/agent_api/agent.hpp"

namespace ballast::coordinator {

using TopicTraffic = std::unordered_map<std::string, double>;

// Bytes in plus bytes out per second, averaged over about a minute. Errors: those of ask(),
// invalid.
boost::asio::awaitable<Result<TopicTraffic>> read_topic_traffic(agent_api::Agent& agent,
                                                                std::chrono::milliseconds limit);

// The topics that clients write to or read from on this broker.
// Errors: likewise; invalid if the broker has no such meters.
boost::asio::awaitable<Result<std::set<std::string>>> read_busy_topics(
    agent_api::Agent& agent, std::chrono::milliseconds limit);

// The same average of one meter, such as BytesInPerSec, for all topics together.
boost::asio::awaitable<Result<double>> read_broker_rate(agent_api::Agent& agent, std::string meter,
                                                        std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
