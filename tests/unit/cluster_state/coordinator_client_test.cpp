#include "coordinator/host/client/coordinator_client.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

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

}  // namespace
}  // namespace ballast
