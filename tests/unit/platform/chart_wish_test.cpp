#include "coordinator/platform/kubernetes/chart_wish.hpp"

#include <fmt/chrono.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <deque>
#include "common/base/text.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/platform/kubernetes/chart_declarations.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

constexpr WallTime kNow = WallTime{} + std::chrono::days{20000};

std::string said(const Result<Operation>& begun) {
    const auto notice = judge_wish(begun, "kafka.memory: 1Gi -> 2Gi", kNow,
                                   ChartConsent({}, OperationBook(), OperationKind::apply, ""));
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
        auto looked = boost::asio::co_spawn(
            loop, wish.look({}, wanted, {.version = "1"}, coordinator), boost::asio::use_future);
        loop.run();
        const auto notice = looked.get();
        EXPECT_TRUE(!notice || notice->outlook != Notice::Outlook::refused);
        EXPECT_EQ(requests, look);
    }
}

// Only a refused change holds the pods back from an image with another Kafka version.
TEST(ChartWish, IsRefusedWhileAnAgentIsTooOld) {
    const auto notice =
        judge_wish(fail(ErrorKind::refused, "roll first", "VERSION_TOO_OLD"), "kafka.version", kNow,
                   ChartConsent({}, OperationBook(), OperationKind::apply, ""));
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->outlook, Notice::Outlook::refused);
}

TEST(ChartWish, ThatIsRefusedSaysWhatWouldDoIt) {
    for (const auto& [code, consent] : {std::pair{"MAY_LOSE_RECORDS", "[loss@"},
                                        {"LESS_SECURITY", "[less-security@"},
                                        {"BLOCKS_WRITES", "[unavailable@"},
                                        {"CLIENT_ERRORS", "[client-errors@"},
                                        {"IRREVERSIBLE", "[irreversible@"}}) {
        EXPECT_THAT(said(fail(ErrorKind::refused, "harm", code)), HasSubstr(consent));
    }
    const auto if_not_safe = [](const ClusterView& view) {
        return said(with_downtime_code(fail(ErrorKind::refused, "", "NOT_SAFE"), view));
    };
    EXPECT_THAT(if_not_safe(test::cluster_of(1, 3, {{"orders", 1, {{{0}, {0}}}}})),
                HasSubstr("[unavailable@"));
    EXPECT_THAT(if_not_safe(test::cluster_of(3, 1, {})), HasSubstr("[unavailable@"));
    EXPECT_THAT(if_not_safe(test::cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}})),
                ::testing::Not(HasSubstr("confirmChange")));
    EXPECT_THAT(said(fail(ErrorKind::refused, "`ballast down`", "NOT_WHILE_IT_RUNS")),
                ::testing::Not(HasSubstr("ballast down")));
    EXPECT_THAT(said(fail(ErrorKind::unreachable, "no broker serves", "BROKER_DOWN")),
                HasSubstr("not applied yet, because no broker serves"));
    EXPECT_EQ(said(fail(ErrorKind::refused, "roll-2 is running", "OPERATION_ACTIVE")), "");
}

// A chart whose retention is shorter than the cluster's, and a gate that asks for the consent.
class ChartCodes : public ::testing::Test {
  protected:
    ClusterView view_ = test::cluster_of(3, 3, {});
    std::vector<Operation> journal_;
    ChartOrigin origin_{.version = "1", .journal = "uid"};
    document::Document wanted_;
    std::optional<TimeWindow> window_;
    std::vector<std::string> cancelled_;
    guard::Consent consent_;  // of the last operation that began

    ChartCodes() { wanted_.kafka.config["log.retention.hours"] = "1"; }

    Operation& record(OperationKind kind, OperationState state = OperationState::done) {
        const auto number = journal_.empty() ? 1 : journal_.back().number + 1;
        return journal_.emplace_back(Operation{.number = number,
                                               .id = std::to_string(number),
                                               .by = kByChart,
                                               .work = {.kind = kind},
                                               .state = state});
    }
    boost::asio::awaitable<Result<Operation>> gate(OperationRequest request) {
        if (!request.consent.loss) {
            co_return fail(ErrorKind::refused, "records can be lost", "MAY_LOSE_RECORDS");
        }
        auto& begun = record(OperationKind::apply, OperationState::running);
        begun.work = request.work;
        consent_ = request.consent;
        begun.work.document.revision = document::revision(wanted_);
        co_return begun;
    }
    boost::asio::awaitable<void> cancel(std::string id) {
        cancelled_.push_back(std::move(id));
        journal_.back().state = OperationState::cancelled;
        co_return;
    }
    // As a new coordinator does it after each `helm upgrade`.
    std::optional<Notice> look() {
        boost::asio::thread_pool disk{1};
        std::deque<OperationBook> books;
        const Platform::Coordinator coordinator{
            .disk = disk,
            .view = [&]() -> const ClusterView& { return view_; },
            .begin = [&](OperationRequest request) { return gate(std::move(request)); },
            .cancel = [&](std::string id) { return cancel(std::move(id)); },
            .book = [&]() -> const OperationBook& { return books.emplace_back(journal_); }};
        boost::asio::io_context loop;
        ChartWish wish(window_);
        auto looked = boost::asio::co_spawn(loop, wish.look({}, wanted_, origin_, coordinator),
                                            boost::asio::use_future);
        loop.run();
        return looked.get();
    }
    void follow_advice() {
        const auto advice = look().value().next_step;
        const auto list =
            advice.substr(advice.find('[') + 1, advice.find(']') - advice.find('[') - 1);
        origin_.codes.clear();
        for (const auto code : split(list, ',')) {
            origin_.codes.emplace_back(trim(code));
        }
    }
    bool is_refused() {
        const auto notice = look();
        return notice && notice->outlook == Notice::Outlook::refused;
    }
};

TEST_F(ChartCodes, CountOnceWhateverTheJournalForgets) {
    follow_advice();
    record(OperationKind::roll);
    ASSERT_FALSE(is_refused()) << "another kind of operation leaves the code valid";
    const auto& work = journal_.back().work;
    EXPECT_FALSE(consent_.less_security || work.options.policy.allow_unavailable ||
                 consent_.client_errors);
    EXPECT_FALSE(is_refused()) << "the change is under way";
    EXPECT_EQ(journal_.size(), 2U);
    journal_.back().state = OperationState::done;
    EXPECT_TRUE(is_refused()) << "a rollback brings the same values and the same code";
    record(OperationKind::roll);
    journal_.erase(journal_.begin() + 1);
    EXPECT_TRUE(is_refused());
    journal_.erase(journal_.begin());
    EXPECT_TRUE(is_refused());
    journal_.clear();
    origin_.journal = "the UID of a new ConfigMap";
    EXPECT_TRUE(is_refused());
    follow_advice();
    EXPECT_FALSE(is_refused());
}

TEST_F(ChartCodes, OutlastTheScalingInTheSameValues) {
    record(OperationKind::roll);
    record(OperationKind::roll);
    journal_.erase(journal_.begin());
    follow_advice();
    record(OperationKind::scale);
    journal_.back().by = kByChart;
    EXPECT_FALSE(is_refused());
}

TEST_F(ChartCodes, ConfirmNoOtherChange) {
    follow_advice();
    wanted_.kafka.config["log.retention.hours"] = "2";
    EXPECT_TRUE(is_refused());
}

TEST_F(ChartCodes, AreAskedForTogetherAndBeforeTheWindow) {
    wanted_.kafka.listeners = {{.name = "login", .port = 9095, .authentication = "plain"}};
    const auto later = SystemClock().wall() + std::chrono::days{3};
    window_ = TimeWindow::parse(
                  fmt::format("{:%a} 00:00-01:00", std::chrono::floor<std::chrono::seconds>(later)))
                  .value();
    EXPECT_TRUE(is_refused());
    follow_advice();
    EXPECT_EQ(origin_.codes.size(), 2U);
    const std::vector notices{look().value()};
    EXPECT_EQ(notices.front().outlook, Notice::Outlook::scheduled);
    const OperationBook book(journal_);
    EXPECT_TRUE(is_chart_accepted(notices, {}, wanted_, view_, origin_, book))
        << "a revocation in the same values must not wait for the window";
    origin_.codes.pop_back();
    EXPECT_FALSE(is_chart_accepted(notices, {}, wanted_, view_, origin_, book));
}

TEST_F(ChartCodes, LetAChangeGoOnThatClientErrorsHaveHalted) {
    follow_advice();
    ASSERT_FALSE(look());
    journal_.back().state = OperationState::halted;
    journal_.back().code = "CLIENT_ERRORS";
    follow_advice();
    EXPECT_TRUE(cancelled_.empty());
    EXPECT_FALSE(look());
    EXPECT_THAT(cancelled_, ::testing::ElementsAre("1"));
    EXPECT_FALSE(look());
    EXPECT_TRUE(consent_.client_errors);
}

TEST_F(ChartCodes, EndWithTheirChangeEvenIfTheClockHasJumpedBack) {
    follow_advice();
    ASSERT_FALSE(is_refused());
    journal_.back().state = OperationState::done;
    journal_.back().ended = SystemClock().wall() + std::chrono::hours{1};
    EXPECT_TRUE(is_refused());
}

}  // namespace
}  // namespace ballast::coordinator
