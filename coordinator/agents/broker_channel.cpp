#include "coordinator/agents/broker_channel.hpp"

#include <boost/asio/this_coro.hpp>
#include <utility>

namespace ballast {

namespace net = boost::asio;

net::awaitable<Result<std::string>> BrokerChannel::raw(std::string frame, kafka::CallLimit limit) {
    if (connection_) {
        co_return co_await connection_->raw(std::move(frame), limit);
    }
    auto answer = co_await agent_api::relay(agent_, std::move(frame), !changes_, limit.time);
    if (!answer && answer.error().code == "API_NOT_ALLOWED") {
        answer.error().message +=
            ": the agent is older than this CLI; upgrade it with `ballast agent upgrade --binary "
            "PATH`";
    }
    co_return answer;
}

net::awaitable<Result<void>> BrokerChannel::leave_agent(ClientPort port,
                                                        std::chrono::milliseconds limit) {
    if (port.address.empty()) {
        co_return fail(ErrorKind::unreachable, "the broker's address is unknown");
    }
    kafka::Connection connection(co_await net::this_coro::executor, "ballast");
    CO_TRY_VOID(co_await connection.connect(port.address, port.port, limit));
    connection_ = std::move(connection);
    co_return Result<void>{};
}

}  // namespace ballast
