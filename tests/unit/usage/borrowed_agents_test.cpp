#include "coordinator/usage/borrowed_agents.hpp"

#include <gtest/gtest.h>

#include <boost/asio/executor_work_guard.hpp>
#include <thread>

#include "common/agent_api/at_once.hpp"

namespace ballast::coordinator {
namespace {

struct EchoAgent final : agent_api::Agent {
    std::thread::id thread;

    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds /*limit*/) override {
        thread = std::this_thread::get_id();
        co_return request.target;
    }
};

TEST(BorrowedAgents, AskOnTheLoopAndFailOnceItHasStopped) {
    boost::asio::io_context loop{1};
    const auto work = boost::asio::make_work_guard(loop);
    EchoAgent echo;
    const auto agents = borrow_agents(
        loop, [&](const std::string& node) { return node == "new" ? nullptr : &echo; });
    std::vector<NodeIdentity> nodes(30);
    nodes.back().name = "new";
    const auto ask = [&] {
        return agent_api::ask_all(agents, nodes, {.target = "/v1/node"}, std::chrono::hours{1});
    };

    std::thread runner([&] { loop.run(); });
    const auto answers = ask();
    EXPECT_EQ(echo.thread, runner.get_id());
    loop.stop();
    runner.join();
    for (std::size_t i = 0; i + 1 < answers.size(); ++i) {
        EXPECT_EQ(answers[i].value(), "/v1/node");
    }
    EXPECT_FALSE(answers.back());
    EXPECT_EQ(ask().front().error().message, "the coordinator is shutting down");
}

}  // namespace
}  // namespace ballast::coordinator
