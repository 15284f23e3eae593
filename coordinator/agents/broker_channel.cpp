#include "coordinator/agents/broker_channel.hpp"

#include <utility>

namespace ballast {

namespace net = boost::asio;

net::awaitable<Result<std::string>> BrokerChannel::raw(std::string frame, kafka::CallLimit limit) {
    auto answer = co_await agent_api::relay(agent_, std::move(frame), !changes_, limit.time);
    if (!answer && answer.error().code == "API_NOT_ALLOWED") {
        answer.error().message +=
            ": the agent is older than this CLI; upgrade it with `ballast agent upgrade --binary "
            "PATH`";
    }
    co_return answer;
}

}  // namespace ballast
