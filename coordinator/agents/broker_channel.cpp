#include "coordinator/agents/broker_channel.hpp"

#include <utility>

namespace ballast {

namespace net = boost::asio;

net::awaitable<Result<std::string>> BrokerChannel::raw(std::string frame, kafka::CallLimit limit) {
    co_return co_await agent_api::relay(agent_, std::move(frame), !changes_, limit.time);
}

}  // namespace ballast
