#include "coordinator/host/client/coordinator_client.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <vector>

#include "common/http/envelope.hpp"

namespace ballast {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

Coordinator coordinator() {
    return {.cluster = "demo",
            .endpoint = {.address = "127.250.0.1", .port = 8080},
            .token = "secret",
            .owner = 1000};
}

TEST(TheToken, GoesToTheClustersOwnerOrRootAlone) {
    struct Row {
        const char* what;
        std::optional<Listener> listener;
        bool sent;
        const char* code;
    };
    const Row rows[] = {
        {"the owner's coordinator", Listener{1000, 1}, true, ""},
        {"root's", Listener{0, 1}, true, ""},
        {"another user's program", Listener{1001, 1}, false, kStrangerListens},
        {"nobody", std::nullopt, false, ""},
    };
    for (const auto& row : rows) {
        const auto checked = check_listener(coordinator(), row.listener);
        EXPECT_EQ(checked.has_value(), row.sent) << row.what;
        if (!checked) {
            EXPECT_EQ(checked.error().kind, ErrorKind::unreachable) << row.what;
            EXPECT_EQ(checked.error().code, row.code) << row.what;
        }
    }
    EXPECT_THAT(check_listener(coordinator(), Listener{1001, 1}).error().message,
                AllOf(HasSubstr("user 1001"), HasSubstr("127.250.0.1:8080"),
                      HasSubstr("no request was sent"), HasSubstr("ballast up --name demo")));
}

TEST(TheToken, IsNotSentWhereNobodyListens) {
    const auto asked = ask_coordinator(coordinator(), {.target = "/v1/health"});
    ASSERT_FALSE(asked);
    EXPECT_EQ(asked.error().kind, ErrorKind::unreachable);
    EXPECT_THAT(asked.error().message,
                AllOf(HasSubstr("no process is listening"), HasSubstr("ballast up --name demo")));
}

TEST(TheCoordinator, IsNotMissedWhereDownHasStoppedTheCluster) {
    auto stopped = coordinator();
    stopped.stopped = "2026-01-31T09:00:00Z";
    const auto asked = ask_coordinator(stopped, {.target = "/v1/health"});
    ASSERT_FALSE(asked);
    EXPECT_EQ(asked.error().kind, ErrorKind::unreachable);
    EXPECT_EQ(asked.error().code, kClusterStopped);
    EXPECT_THAT(asked.error().message,
                HasSubstr("demo was stopped by `ballast down` at 2026-01-31T09:00:00Z"));
}

// Returns the pauses in seconds, for a server that gives `refusal` this often and then succeeds.
std::vector<std::int64_t> pauses_for(const http::Response& refusal, int count, int last_status,
                                     std::chrono::seconds limit = kCoordinatorAnswer) {
    std::vector<std::int64_t> pauses;
    const auto response = repeat_while_busy(
        [&](std::chrono::milliseconds) { return count-- > 0 ? refusal : http::Response(); },
        [&](std::chrono::seconds time) { pauses.push_back(time.count()); }, limit);
    EXPECT_EQ(response.value().status, last_status);
    return pauses;
}

TEST(ABusyCoordinator, IsAskedAgainAfterTheTimeThatItNames) {
    auto busy = http::busy_response("too many connections");
    EXPECT_THAT(pauses_for(busy, 2, 200), ElementsAre(1, 1));
    busy.headers = {{"retry-after", "3"}};
    EXPECT_THAT(pauses_for(busy, 1, 200), ElementsAre(3));
}

TEST(ABusyCoordinator, IsAskedAgainFiveTimesAndWithinHalfOfTheLimit) {
    const auto busy = http::busy_response("too many connections");
    EXPECT_THAT(pauses_for(busy, 100, 503, std::chrono::minutes{1}), SizeIs(5));
    EXPECT_THAT(pauses_for(busy, 100, 503, std::chrono::seconds{3}), ElementsAre(1));
}

TEST(ABusyCoordinator, IsNotAskedAgainIfTheRequestMayHaveBegun) {
    EXPECT_THAT(pauses_for(http::error_response(503, "BUSY", "an agent is busy"), 1, 503),
                IsEmpty());
    auto other = http::error_response(503, "NO_VIEW", "not read yet");
    other.headers = {{"Retry-After", "1"}};
    EXPECT_THAT(pauses_for(other, 1, 503), IsEmpty());
}

}  // namespace
}  // namespace ballast
