// Failures that Kafka counts nowhere. The texts are those of Kafka 4.4.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include "agent/symptoms/client_history.hpp"
#include "agent/symptoms/early_expiry.hpp"
#include "agent/symptoms/remote_storage.hpp"
#include "agent/symptoms/write_rates.hpp"
#include "common/agent_api/error_table.hpp"

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::IsEmpty;
using Symptoms = std::vector<agent_api::Symptom>;

TEST(SilentFailure, ARequestAboveTheLimitCountsButTlsOnAPlainPortDoesNot) {
    ClientHistory history;
    for (const auto size : {200'141, 218'762'506, 369'295'617, 1'195'725'856, -1}) {
        history.add_warning(
            "[SocketServer listenerType=BROKER, nodeId=0] Unexpected error from /127.0.0.1; "
            "closing "
            "connection",
            fmt::format("org.apache.kafka.common.network.InvalidReceiveException: Invalid receive "
                        "(size = {} larger than 102400)",
                        size));
    }
    history.add({});
    const auto errors = history.report({}).value().errors;
    ASSERT_THAT(errors, ElementsAre(Field(&agent_api::ClientError::error, "REQUEST_TOO_LARGE")));
    EXPECT_EQ(errors[0].count, 1);
}

TEST(SilentFailure, RecordsExpireOnArrivalOnlyIfTheyWereLongOverdue) {
    constexpr std::int64_t kWritten = 1'800'000'000'000;
    constexpr std::int64_t kWeek = 604'800'000;
    for (const auto& [timestamp, is_named] : {std::pair(kWritten / 1000, true),
                                              {kWritten, false},
                                              {kWritten - 2 * kWeek, false},
                                              {kWritten - kWeek - 300'000, false}}) {
        EarlyExpiry expiry;
        expiry.add_log_message(
            fmt::format(
                "[UnifiedLog partition=meter-0, dir=/data] Deleting segment LogSegment("
                "baseOffset=0, size=81, lastModifiedTime={}, largestRecordTimestamp={}) due "
                "to log retention time {}ms breach based on the largest record timestamp in "
                "the segment",
                kWritten, timestamp, kWeek),
            {});
        Symptoms found;
        expiry.append_symptoms(found, SteadyTime{} + 61min);
        EXPECT_THAT(found, IsEmpty());
        expiry.append_symptoms(found, {});
        EXPECT_EQ(found.size(), is_named ? 1 : 0) << timestamp;
    }
}

TEST(SilentFailure, AStoppedRemoteIndexAndRetriedUploadsAreNamed) {
    RemoteStorageHistory history;
    Symptoms found;
    history.add_error("kafka.Other", "Error occurred while processing the records");
    history.add_log_message("Copy failed with retriable error for segment X", SteadyTime{} + 1h);
    history.append_failures(found, "kafka-0", SteadyTime{} + 1h);
    EXPECT_THAT(found, IsEmpty());
    history.add_error("org.apache.kafka.server.log.remote.metadata.storage.ConsumerTask",
                      "Error occurred while processing the records");
    history.add_log_message("Copy failed with retriable error for segment X", SteadyTime{} + 61min);
    history.append_failures(found, "kafka-0", SteadyTime{} + 61min);
    EXPECT_THAT(found, ElementsAre(Field(&agent_api::Symptom::code, "REMOTE_INDEX_STOPPED"),
                                   Field(&agent_api::Symptom::code, "REMOTE_UPLOADS_BEHIND")));
}

TEST(SilentFailure, TheRemoteIndexLoadsUntilItsLastPartitionIsRemoved) {
    RemoteStorageHistory history;
    for (const auto* const line :
         {"Successfully configured topic-based RLMM",
          "Initialized topic-based RLMM resources successfully",
          "Received leadership notifications with leader partitions [a:t-0, a:t-1]",
          "Updating assignments for partitions added: [a:t-0, a:t-1] and removed: []",
          "Updating assignments for partitions added: [] and removed: [a:t-0]"}) {
        history.add_log_message(line, {});
    }
    EXPECT_TRUE(history.loading({}));
    history.add_log_message("Updating assignments for partitions added: [] and removed: [a:t-1]",
                            {});
    EXPECT_FALSE(history.loading({}));
}

TEST(WriteRates, ReportTheBusiestTopicsByName) {
    WriteRates rates;
    agent_api::ClientTraffic traffic;
    std::vector<agent_api::TopicWrites> topics;
    for (int i = 0; i < 300; ++i) {
        topics.push_back({fmt::format("t{:03}", i), 1000, 1000});
    }
    rates.add(topics, {}, traffic);
    topics[299].requests += 150;
    rates.add(topics, SteadyTime{} + 15s, traffic);
    EXPECT_TRUE(traffic.is_complete);
    EXPECT_EQ(traffic.topics.back().topic, "t299");
    EXPECT_EQ(traffic.topics.back().request_rate, 10);
    for (auto& topic : topics) {
        ++topic.requests;
    }
    rates.add(topics, SteadyTime{} + 16s, traffic);
    EXPECT_FALSE(traffic.is_complete);
    EXPECT_EQ(traffic.topics.size(), agent_api::kMostWrittenTopics);
}

TEST(ErrorTable, KnowsTheProbesOfClientsAndWhatSettingsCanCause) {
    using enum agent_api::ErrorClass;
    EXPECT_EQ(agent_api::classify_error("ConsumerGroupDescribe", "UNSUPPORTED_VERSION"), routine);
    EXPECT_EQ(agent_api::classify_error("ApiVersions", "UNSUPPORTED_VERSION"), routine);
    EXPECT_EQ(agent_api::classify_error("ApiVersions", "REBOOTSTRAP_REQUIRED"), sporadic);
    EXPECT_EQ(agent_api::classify_error("ShareFetch", "SHARE_SESSION_LIMIT_REACHED"), sporadic);
    EXPECT_TRUE(agent_api::can_setting_cause("compression.type", "MESSAGE_TOO_LARGE"));
    EXPECT_FALSE(agent_api::can_setting_cause("num.io.threads", "MESSAGE_TOO_LARGE"));
    EXPECT_TRUE(agent_api::can_setting_cause("num.io.threads", "AN_UNKNOWN_ERROR"));
}

}  // namespace
}  // namespace ballast::agent
