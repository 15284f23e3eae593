#include <fmt/format.h>
#include <gmock/gmock.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>

#include "common/base/text.hpp"
#include "coordinator/agents/topic_traffic.hpp"

namespace ballast::coordinator {
namespace {

struct MeteredAgent final : agent_api::Agent {
    using Rates = std::map<std::string, std::string>;
    Rates in;
    Rates out;

    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds /*limit*/) override {
        std::vector<std::string> beans;
        for (const auto& [topic, rate] : request.target.contains("BytesIn") ? in : out) {
            beans.push_back(fmt::format(
                R"({{"name":"kafka.server:name=B,topic={}","attributes":[{{"name":"OneMinuteRate","value":{}}}]}})",
                topic, rate));
        }
        co_return R"({"beans":[)" + join(beans, ",") + "]}";
    }

    Result<std::set<std::string>> busy_topics() {
        boost::asio::io_context io;
        auto result =
            boost::asio::co_spawn(io, read_busy_topics(*this, {}), boost::asio::use_future);
        io.run();
        return result.get();
    }
};

TEST(TrafficQuestions, ATopicIsBusyUnlessItsMetersShowOtherwise) {
    MeteredAgent agent;
    EXPECT_FALSE(agent.busy_topics());
    agent.in = {{"abandoned", "2.964393875e-314"},
                {"new", "0.0"},
                {"unreadable", "null"},
                {"written", "20.5"}};
    agent.out = {{"polled", "0.0"}, {"read", "900.0"}};
    EXPECT_THAT(agent.busy_topics().value(),
                ::testing::ElementsAre("new", "read", "unreadable", "written"));
}

}  // namespace
}  // namespace ballast::coordinator
