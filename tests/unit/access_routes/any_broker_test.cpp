// Which result ask_any_broker() returns when the brokers respond differently.
#include <gtest/gtest.h>

#include "coordinator/admin/admin_cluster.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast::test {
namespace {

class AnyBroker : public ::testing::Test {
  protected:
    // Broker N responds with results[N].
    Result<int> ask(const std::vector<Result<int>>& results) {
        std::vector<BrokerAgent> agents(results.size());
        for (auto& agent : agents) {
            agent.api = std::make_unique<FakeAgent>(kafka_, 0);
        }
        return ask_any_broker<int>(std::move(agents), [&](kafka::Exchange&, kafka::CallLimit) {
            return respond(results.at(asked++));
        });
    }

    std::size_t asked = 0;
    const Result<int> timeout = fail(ErrorKind::timed_out, "no response");
    const Result<int> unreachable = fail(ErrorKind::unreachable, "connection refused");
    const Result<int> not_controller = fail(ErrorKind::refused, "refused", "NOT_CONTROLLER");

  private:
    static boost::asio::awaitable<Result<int>> respond(Result<int> result) { co_return result; }

    FakeKafka kafka_;
};

TEST_F(AnyBroker, ReportsATimeoutThatLaterErrorsWouldHide) {
    const auto result = ask({not_controller, timeout, not_controller, unreachable});
    ASSERT_FALSE(result);
    EXPECT_EQ(result.error().kind, ErrorKind::timed_out);
}

TEST_F(AnyBroker, ContinuesUntilABrokerAccepts) {
    EXPECT_EQ(ask({timeout, unreachable, not_controller, 7, 8}).value_or(0), 7);
    EXPECT_EQ(asked, 4U);
}

TEST_F(AnyBroker, StopsAtARefusalThatEveryBrokerWouldRepeat) {
    const auto result = ask({timeout, fail(ErrorKind::refused, "refused", "POLICY_VIOLATION"), 7});
    ASSERT_FALSE(result);
    EXPECT_EQ(result.error().code, "POLICY_VIOLATION");
}

TEST_F(AnyBroker, AsksASilentBrokerLast) {
    FakeKafka cluster;
    auto silent = std::make_unique<FakeAgent>(cluster, 0);
    silent->trouble = Trouble::silent;
    std::vector<BrokerAgent> agents(2);
    agents[0].api = std::move(silent);
    agents[1].api = std::make_unique<FakeAgent>(cluster, 1);
    const std::chrono::hours limit{1};
    AskedBrokers brokers(std::move(agents), limit);
    const auto all = brokers.all();
    EXPECT_EQ(responsive_first(brokers, limit), (AskedBrokers::List{all[1], all[0]}));
    EXPECT_FALSE(all[0]->silence);
}

}  // namespace
}  // namespace ballast::test
