#include "coordinator/platform/kubernetes/chart_wish.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include "coordinator/plan/stray_rules.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

constexpr WallTime kNow = WallTime{} + std::chrono::days{20000};

std::string said(const Result<Operation>& begun) {
    const auto notice = judge_wish(begun, "kafka.memory: 1Gi -> 2Gi", kNow);
    return notice ? notice->message + " | " + notice->next_step : "";
}

Operation operation(OperationState state, std::chrono::seconds ended_ago = std::chrono::hours{1}) {
    Operation operation;
    operation.id = "apply-3";
    operation.state = state;
    operation.message = "kafka-0 did not serve";
    if (is_over(state)) {
        operation.ended = kNow - ended_ago;
    }
    return operation;
}

TEST(ChartWish, IsNoTroubleWhileItIsApplied) {
    EXPECT_EQ(said(operation(OperationState::running)), "");
    EXPECT_EQ(said(operation(OperationState::halted)), "") << "health tells that itself";
    EXPECT_EQ(said(operation(OperationState::done, std::chrono::seconds{2})), "");
}

TEST(ChartWish, ThatFailedOrWasTakenBackWaitsForAnother) {
    EXPECT_THAT(said(operation(OperationState::cancelled)),
                AllOf(HasSubstr("because apply-3 ended (kafka-0 did not serve): kafka.memory"),
                      HasSubstr("helm upgrade")));
    EXPECT_THAT(said(operation(OperationState::done)), HasSubstr("apply-3 was rolled back"));
}

TEST(ChartWish, UpdatesBrokersFromOldVolumesOnlyIfNothingElseDiffers) {
    auto view = test::quorum_of(4, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    view.strays.nodes = {{.name = "kafka-3", .revision = ""}};
    EXPECT_THAT(returned_brokers(view), ::testing::ElementsAre("kafka-3"));
    view.strays.nodes.push_back({.name = "kafka-0", .revision = ""});
    EXPECT_TRUE(returned_brokers(view).empty());
}

TEST(ChartWish, IsRetriedIfANewCoordinatorDidNotKnowTheClusterYet) {
    boost::asio::thread_pool disk{1};
    const ClusterView view;
    const OperationBook book;
    int requests = 0;
    const Platform::Coordinator coordinator{
        .disk = disk,
        .view = [&]() -> const ClusterView& { return view; },
        .begin = [&](OperationRequest) -> boost::asio::awaitable<Result<Operation>> {
            ++requests;
            co_return fail(ErrorKind::refused, "no broker is serving", "VERSION_REFUSES_CONFIG");
        },
        .active = [] { return nullptr; },
        .book = [&]() -> const OperationBook& { return book; }};
    document::Document wanted;
    wanted.kafka.config["queued.max.requests"] = "601";
    ChartWish wish(std::nullopt);
    for (int look = 1; look <= 2; ++look) {
        boost::asio::io_context loop;
        auto looked = boost::asio::co_spawn(loop, wish.look({}, wanted, "1", coordinator),
                                            boost::asio::use_future);
        loop.run();
        const auto notice = looked.get();
        EXPECT_TRUE(!notice || notice->outlook != Notice::Outlook::refused);
        EXPECT_EQ(requests, look);
    }
}

TEST(ChartWish, ThatIsRefusedSaysWhatWouldDoIt) {
    EXPECT_THAT(said(fail(ErrorKind::refused, "", "MAY_LOSE_RECORDS")),
                HasSubstr("`ballast apply /cluster/cluster.yaml`"));
    EXPECT_THAT(said(fail(ErrorKind::refused, "", "LESS_SECURITY")),
                HasSubstr("--allow-less-security"));
    EXPECT_THAT(said(fail(ErrorKind::refused, "`ballast down`", "NOT_WHILE_IT_RUNS")),
                ::testing::Not(HasSubstr("ballast down")));
    EXPECT_THAT(said(fail(ErrorKind::unreachable, "no broker serves", "BROKER_DOWN")),
                HasSubstr("not applied yet, because no broker serves"));
    EXPECT_EQ(said(fail(ErrorKind::refused, "roll-2 is running", "OPERATION_ACTIVE")), "");
}

}  // namespace
}  // namespace ballast::coordinator
