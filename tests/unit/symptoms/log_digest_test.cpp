#include "agent/symptoms/log_digest.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kCorrupt =
    "org.apache.kafka.common.errors.CorruptRecordException: Record is corrupt\n\tat kafka.Log";
constexpr const char* kDamagedFetch =
    "[ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Found invalid messages during fetch for "
    "partition my.orders-3 offset 0";

struct LoggingBroker {
    LogDigest digest;
    SteadyTime now = SteadyTime{} + 1h;
    SymptomSubject node{"kafka-1", 1};

    void log(const std::string& message, const std::string& stack = "",
             LogLevel level = LogLevel::error) {
        digest.add({.level = level, .logger = "kafka.server.X", .message = message, .stack = stack},
                   now);
    }

    void repeat(int times, std::chrono::seconds pause, const std::string& message,
                const std::string& stack = "", LogLevel level = LogLevel::error) {
        for (int i = 0; i < times; ++i) {
            now += pause;
            log(fmt::format(fmt::runtime(message), i), stack, level);
        }
    }

    std::vector<agent_api::Symptom> symptoms(std::vector<agent_api::Symptom> found = {}) const {
        digest.append_symptoms(found, node, now);
        return found;
    }
};

TEST(LogDigest, AdvisesNoLimitForAnInternalTopic) {
    for (const std::string topic : {"orders", "__remote_log_metadata", "__ballast_canary"}) {
        LoggingBroker broker;
        broker.repeat(5, 300s,
                      "[UnifiedLog partition=" + topic +
                          "-0, dir=/data] LogSegment(baseOffset=0) contains future timestamp(s)",
                      "", LogLevel::warn);
        EXPECT_EQ(broker.symptoms().at(0).next_step.contains("retention.bytes"), topic == "orders");
    }
}

TEST(LogDigest, AnUnknownErrorCountsWhileItRepeats) {
    LoggingBroker broker;
    broker.repeat(100, 0s, "Error for partition orders-{} at offset 7");
    EXPECT_TRUE(broker.symptoms().empty()) << "a burst, as in a restart";
    broker.repeat(5, 5s, "Error for partition payments-{} at offset 9");
    ASSERT_EQ(broker.symptoms().size(), 1U);
    EXPECT_EQ(broker.symptoms().front().severity, "info");
    EXPECT_THAT(broker.symptoms().front().reason,
                AllOf(HasSubstr("105 times"), HasSubstr("orders-0")));
    broker.now += 61s;
    EXPECT_TRUE(broker.symptoms().empty());
}

TEST(LogDigest, ARareErrorDoesNotEndBetweenItsRepeats) {
    LoggingBroker broker;
    broker.repeat(5, 300s, "The upload of segment {} failed");
    broker.now += 299s;
    EXPECT_EQ(broker.symptoms().size(), 1U);
}

TEST(LogDigest, LastingDamageCountsAtOnceUntilTheRestart) {
    LoggingBroker broker;
    broker.log("Uncaught exception in scheduled task 'kafka-log-retention'",
               "java.lang.Wrapper: x\n\tat a\nCaused by: java.lang.NullPointerException\n\tat b");
    EXPECT_THAT(broker.symptoms().at(0).reason, HasSubstr("(java.lang.NullPointerException)"));
    broker.digest.forget_jvm();
    EXPECT_TRUE(broker.symptoms().empty());
}

TEST(LogDigest, SecretsAndControlCharactersAreRemoved) {
    LoggingBroker broker;
    broker.repeat(6, 5s, "Login \x1b[2J to https://bob:hunter22@idp failed with password=hunter33",
                  "java.lang.Exception: sasl.jaas.config = hunter44");
    EXPECT_THAT(broker.symptoms().at(0).reason,
                AllOf(HasSubstr("Login"), Not(HasSubstr("hunter")), Not(HasSubstr("\x1b"))));
}

TEST(LogDigest, AFloodOfErrorsShowsThreeAndHidesNoDamage) {
    LoggingBroker broker;
    broker.repeat(3, 1s, kDamagedFetch, kCorrupt);
    for (std::size_t length = 1; length < 150; ++length) {
        broker.log("Uncaught exception in " + std::string(length, 'x'));
    }
    const auto found = broker.symptoms();
    ASSERT_EQ(found.size(), 4U);
    EXPECT_EQ(found.front().code, "REPLICA_DAMAGED");
    EXPECT_THAT(found.back().reason, HasSubstr("61 more"));
}

TEST(LogDigest, AFollowerRemembersItsLeadersDamageUntilThePartitionIsDeleted) {
    LoggingBroker broker;
    broker.repeat(2, 1s, kDamagedFetch, kCorrupt);
    EXPECT_TRUE(broker.symptoms().empty());
    broker.log(kDamagedFetch, kCorrupt);
    broker.digest.forget_jvm();
    broker.now += 5h;
    const auto symptom = broker.symptoms().at(0);
    EXPECT_EQ(symptom.damaged_broker, 2);
    EXPECT_THAT(symptom.next_step, HasSubstr("replace-replica kafka-2 my.orders-3`"));
    broker.log(
        "Log for partition my.orders-3 is renamed to /data/my.orders-3.ab-delete and is "
        "scheduled for deletion",
        "", LogLevel::info);
    EXPECT_TRUE(broker.symptoms().empty());
}

TEST(LogDigest, FetchesThatFailAtDifferentOffsetsAreNoDamage) {
    LoggingBroker broker;
    broker.repeat(9, 3600s, std::string(kDamagedFetch) + "{}", kCorrupt);
    EXPECT_TRUE(broker.symptoms().empty());
}

TEST(LogDigest, FailedFetchesCountOnlyWhileTheyKeepComing) {
    LoggingBroker broker;
    const std::string failed =
        "[ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Error in response for fetch request "
        "{}";
    broker.repeat(10, 1s, failed, "java.io.IOException: Connection refused", LogLevel::warn);
    broker.repeat(10, 60s, failed, "java.io.IOException: Connection refused", LogLevel::warn);
    EXPECT_TRUE(broker.symptoms().empty());
    broker.repeat(1, 30s, failed, "java.net.SocketTimeoutException", LogLevel::warn);
    EXPECT_EQ(broker.symptoms().at(0).unreachable_broker, 2);
    broker.now += 46s;
    EXPECT_TRUE(broker.symptoms().empty());
}

TEST(LogDigest, AClientsCorruptBatchIsNoDamage) {
    LoggingBroker broker;
    broker.repeat(9, 5s, "Error processing append operation on partition orders-0", kCorrupt);
    EXPECT_EQ(broker.symptoms().at(0).code, "LOG_ERROR");
}

TEST(LogDigest, ItExplainsAGaugeWithoutRepeatingIt) {
    LoggingBroker broker;
    broker.log(
        "Unexpected exception thrown when cleaning log Log(dir=/data/state-0, topic=state). "
        "Marking its partition (state-0) as uncleanable",
        kCorrupt, LogLevel::warn);
    agent_api::Symptom gauge{.code = "COMPACTION_STOPPED"};
    broker.digest.explain(gauge, broker.node);
    EXPECT_EQ(gauge.partition, "state-0");
    EXPECT_THAT(gauge.next_step, HasSubstr("replace-replica kafka-1 state-0`"));
    EXPECT_EQ(broker.symptoms({gauge}).size(), 1U);
    EXPECT_EQ(broker.symptoms().at(0).code, "REPLICA_DAMAGED");
}

TEST(LogDigest, CoordinatorsWithoutAGaugeAreFoundInTheLog) {
    LoggingBroker broker;
    broker.log(
        "[Transaction State Manager 1]: Error loading transactions from transaction log "
        "__transaction_state-4",
        "org.apache.kafka.common.InvalidRecordException: x");
    const auto symptom = broker.symptoms().at(0);
    EXPECT_EQ(symptom.severity + " " + symptom.code, "critical TRANSACTION_COORDINATOR_FAILED");
    EXPECT_EQ(symptom.partition, "__transaction_state-4");
    const auto log_load = [&](const std::string& text) {
        broker.log("[Transaction State Manager 1]: " + text, "", LogLevel::info);
        return broker.symptoms().size();
    };
    EXPECT_EQ(log_load("Completed loading transaction metadata from __transaction_state-4 for "
                       "coordinator epoch 2"),
              1U);
    EXPECT_EQ(log_load("Loading transaction metadata from __transaction_state-40 at epoch 3"), 1U);
    EXPECT_EQ(log_load("Loading transaction metadata from __transaction_state-4 at epoch 3"), 0U);
}

}  // namespace
}  // namespace ballast::agent
