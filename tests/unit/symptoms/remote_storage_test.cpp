#include "agent/symptoms/remote_storage.hpp"

#include <gmock/gmock.h>

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;

constexpr const char* kNotified =
    "Received leadership notifications with leader partitions [] and follower partitions [x:a-0]";

constexpr const char* kConfigured = "Successfully configured topic-based RLMM with config: x";
constexpr const char* kConnected = "Initialized topic-based RLMM resources successfully";

TEST(RemoteStorage, IsLoadingUntilItHasConnectedEvenWithoutATieredTopic) {
    RemoteStorageHistory history;
    history.add_log_message(kConfigured, {});
    EXPECT_TRUE(history.loading({}));
    history.add_log_message(kConnected, {});
    EXPECT_FALSE(history.loading({}));
    history.add_log_message(kNotified, {});
    EXPECT_TRUE(history.loading({}));
    history.add_log_message("Updating assignments for partitions added: [] and removed: [x]", {});
    EXPECT_FALSE(history.loading({}));
}

TEST(RemoteStorage, OfAnAdoptedJvmIsNotLoadingAfterALeaderChange) {
    RemoteStorageHistory history;
    history.add_log_message(kNotified, {});
    EXPECT_FALSE(history.loading({}));
}

TEST(RemoteStorage, LoadsItsIndexOnceAndWarnsIfThatLasts) {
    const SteadyTime start{};
    RemoteStorageHistory history;
    for (const auto* const line : {kConfigured, kNotified, kConnected}) {
        history.add_log_message(line, start);
    }
    EXPECT_EQ(history.loading(start + 9min).value().severity, "info");
    EXPECT_EQ(history.loading(start + 11min).value().severity, "warning");
    history.add_log_message(
        "Initialized for all the 4 assigned user-partitions mapped to the 2 meta-partitions in 9 "
        "ms",
        start);
    history.add_log_message(kNotified, start);
    EXPECT_FALSE(history.loading(start));
}

TEST(RemoteStorage, NamesTheTimeOfTheDiskThatFillsFirst) {
    RemoteStorageHistory history;
    const auto reason_at = [&](std::chrono::seconds time, std::int64_t first, std::int64_t second) {
        std::vector<agent_api::Symptom> found{{.code = agent_api::kRemoteUploadsBehind}};
        const std::vector<DirFacts> disks{{.free_bytes = first}, {.free_bytes = second}};
        history.explain(found, disks, SteadyTime{} + time);
        return found[0].reason;
    };
    EXPECT_EQ(reason_at(0s, 100, 3700), "");
    EXPECT_EQ(reason_at(50s, 100, 3700), "");
    EXPECT_THAT(reason_at(100s, 99, 3600), ::testing::EndsWith("the disk is full in 1h0m"));
}

}  // namespace
}  // namespace ballast::agent
