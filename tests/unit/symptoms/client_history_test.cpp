// What an agent remembers of refused clients, and how it reads Kafka's log about them.
#include "agent/symptoms/client_history.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "common/agent_api/error_table.hpp"

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;
using agent_api::ErrorClass;

struct RefusingBroker {
    ClientHistory history;
    SteadyTime now = SteadyTime{} + 1h;

    agent_api::ClientErrors after(std::chrono::seconds time,
                                  const std::map<ErrorCounter, std::int64_t>& rises = {}) {
        for (const auto end = now + time; now < end;) {
            history.add({.at = now += 5s, .rises = rises});
        }
        return history.report(now).value_or(agent_api::ClientErrors{});
    }
};

TEST(ClientHistory, KeepsAStreakAndForgetsItLater) {
    RefusingBroker broker;
    const std::map<ErrorCounter, std::int64_t> rise{{{"Produce", "INVALID_RECORD"}, 2}};
    broker.after(30s, rise);
    auto error = broker.after(20s).errors.at(0);
    EXPECT_EQ(error.lasted, 25s);
    EXPECT_EQ(error.quiet, 20s);
    EXPECT_EQ(error.streak_count, 12);
    broker.after(3min);
    error = broker.after(5s, rise).errors.at(0);
    EXPECT_EQ(error.streak_count, 2);
    EXPECT_EQ(error.recent, 14);
    EXPECT_LE(broker.after(1h, rise).errors.at(0).recent, 11 * 24);
    EXPECT_TRUE(broker.after(11min).errors.empty());
    EXPECT_FALSE(broker.history.report(broker.now + 1min)) << "old counts are not known counts";
}

TEST(ClientHistory, IsBoundedFor10000TopicsAnd2000Groups) {
    RefusingBroker broker;
    ClientCounts counts{.rises = {{{"Produce", "INVALID_RECORD"}, 1}},
                        .throttled = std::vector<agent_api::ThrottledClient>()};
    for (int i = 0; i < 10'000; ++i) {
        const auto name = std::to_string(i);
        counts.rises[{"Produce", agent_api::kRequestFailed, name}] = 1;
        counts.throttled->push_back({.quota = "producer_byte_rate", .user = name, .delay = 1s});
        for (int twice = 0; twice < 2; ++twice) {
            broker.history.add_log_message(
                fmt::format("[GroupId g{}] Member m left the consumer group.", i), broker.now);
        }
        broker.history.add_log_message(
            fmt::format("[SocketServer x] Failed authentication with /{} (c)", i), broker.now);
    }
    counts.at = broker.now;
    broker.history.add(counts);
    const auto report = broker.after(30s, counts.rises);
    EXPECT_EQ(report.errors.size(), 1 + 2 * agent_api::kMostErrorDetails);
    EXPECT_EQ(report.errors[1].lasted, 30s) << "the others do not push it out";
    EXPECT_EQ(report.throttled.size(), ClientHistory::kMostThrottled);
    EXPECT_EQ(report.rebalancing.size(), ClientHistory::kMostGroupsReported);
}

TEST(ClientHistory, KeepsWhyAMemberHasLeft) {
    RefusingBroker broker;
    for (const auto* const reason : {"Removing member m", "Adding new member n"}) {
        broker.history.add_log_message(
            fmt::format(
                "[GroupCoordinator 0]: Preparing to rebalance group g in state S (reason: {})",
                reason),
            broker.now);
    }
    EXPECT_EQ(broker.after(5s).rebalancing.at(0).reason, "Removing member m");
}

TEST(ClientLog, NamesTheDeniedPrincipalWithBothAuthorizers) {
    const agent_api::Rejection expected{"", "User:CN=a b", "IDEMPOTENT_WRITE", "TRANSACTIONAL_ID",
                                        "shop:1"};
    for (const auto* const operation :
         {"Operation = IdempotentWrite", "operation = IDEMPOTENT_WRITE"}) {
        EXPECT_EQ(
            agent_api::parse_rejection(fmt::format(
                "Principal = User:CN=a b is Denied {} from host = 10.0.0.7 on resource = "
                "TransactionalId:LITERAL:shop:1 for request = Produce with resourceRefCount = 1",
                operation)),
            expected);
    }
    EXPECT_EQ(agent_api::parse_rejection("[SocketServer listenerType=BROKER, nodeId=0] Failed "
                                         "authentication with /10.0.0.7 (channelId=a-b) (why)"),
              agent_api::Rejection{"10.0.0.7"});
    EXPECT_FALSE(agent_api::parse_rejection("Principal = User:a is Allowed operation = READ"));
    EXPECT_FALSE(agent_api::parse_rejection(
        "[SocketServer nodeId=0] Successfully authenticated with /10.0.0.7 (x)"));
}

TEST(ClientLog, NamesTheGroupAndTheReasonOfARebalance) {
    for (const auto& [message, reason] : std::vector<std::pair<std::string, std::string>>{
             {"[GroupCoordinator 0]: Preparing to rebalance group a b in state Stable with old "
              "generation 1 (__consumer_offsets-0) (reason: Removing member m on LeaveGroup)",
              "Removing member m on LeaveGroup"},
             {"[GroupCoordinator id=0 topic=__consumer_offsets partition=0] Preparing to rebalance "
              "group a b in state Empty with old generation 0 (reason: Adding new member m).",
              "Adding new member m"},
             {"[GroupCoordinator id=0] [GroupId a b] Member m fenced from the group because the "
              "member session expired.",
              "Member m fenced from the group because the member session expired"},
             {"[GroupCoordinator id=0] [GroupId a b][MemberId m] Member m left the streams group.",
              "Member m left the streams group"}}) {
        const auto read = agent_api::parse_rebalance(message).value_or(agent_api::Rebalancing{});
        EXPECT_EQ(read.group, "a b") << message;
        EXPECT_EQ(read.reason, reason);
    }
    EXPECT_FALSE(agent_api::parse_rebalance("[GroupCoordinator id=0] [GroupId g] Bumped epoch."));
}

TEST(ErrorTable, AnUnknownErrorIsAFailureWithGeneralAdvice) {
    EXPECT_EQ(agent_api::classify_error("NewRequest", "NEW_ERROR"), ErrorClass::failure);
    EXPECT_THAT(agent_api::advice_for_error("NEW_ERROR"),
                testing::HasSubstr("ballast logs {node}"));
    EXPECT_EQ(agent_api::classify_error("Fetch", "NOT_FOUND"), ErrorClass::failure)
        << "only whole names match";
    EXPECT_EQ(agent_api::classify_error("ApiVersions", "UNSUPPORTED_VERSION"), ErrorClass::routine);
    EXPECT_EQ(agent_api::classify_error("JoinGroup", "MEMBER_ID_REQUIRED"), ErrorClass::routine);
    EXPECT_EQ(agent_api::classify_error("Fetch", "FENCED_LEADER_EPOCH"), ErrorClass::transient);
}

}  // namespace
}  // namespace ballast::agent
