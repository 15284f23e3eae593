// What the readers make of the log of a running broker.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>

#include "agent/config/log4j_properties.hpp"
#include "agent/health/recovery_progress.hpp"
#include "agent/health/refused_peers.hpp"
#include "agent/health/zookeeper_wait.hpp"
#include "agent/logs/log_filter.hpp"
#include "agent/recovery/conditions.hpp"
#include "agent/symptoms/log_digest.hpp"
#include "agent/symptoms/log_readers.hpp"
#include "common/base/properties.hpp"
#include "coordinator/operations/moves/replica_failures.hpp"
#include "tests/unit/kafka_output/recordings.hpp"

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;
using test::kEverySetup;
using test::kKafkaFour;
using ::testing::HasSubstr;
using ::testing::Not;

struct LogReaders {
    LogDigest digest;
    ClientHistory clients;
    RemoteStorageHistory remote;
    EarlyExpiry expiry;
    SteadyTime now = SteadyTime{} + 1h;
    std::string conditions;

    void read(const LogEntry& entry) {
        if (const auto finding = find_in_log(entry)) {
            conditions += fmt::format("{}: {}\n", finding->code, finding->reason);
        }
        if (!refusal_among_brokers(entry).empty()) {
            conditions += "BROKERS_REFUSED\n";
        }
        digest.add(entry, now);
        add_log_entry(entry, now, clients, remote, expiry);
    }

    void read(const std::string& setup, const std::string& scene) {
        const auto recording = test::recording(setup, scene);
        EXPECT_EQ(recording.state, "running") << setup << " " << scene;
        for (const auto& entry : recording.entries) {
            read(entry);
        }
    }

    // One line for each conclusion.
    std::string conclusions() {
        const SymptomSubject node{"kafka-1", 1};
        auto all = conditions;
        for (const char* code : {"COMPACTION_STOPPED", "REPLICATION_FAILED",
                                 "GROUP_COORDINATOR_FAILED", "SHARE_COORDINATOR_FAILED"}) {
            agent_api::Symptom of_gauge{.code = code};
            digest.explain(of_gauge, node);
            all += of_gauge.partition.empty() ? ""
                                              : fmt::format("{} of {}\n", code, of_gauge.partition);
        }
        std::vector<agent_api::Symptom> found;
        digest.append_symptoms(found, node, now);
        remote.append_failures(found, node.name, now);
        expiry.append_symptoms(found, now);
        for (const auto& symptom : found) {
            all += fmt::format("{}: {}\n", symptom.code, symptom.reason);
        }
        clients.add({.at = now});
        const auto report = clients.report(now).value();
        for (const auto& error : report.errors) {
            const auto who = error.rejection.value_or(agent_api::Rejection{});
            all += fmt::format("{} {}{} {} {}\n", error.error, who.host, who.principal,
                               who.operation, who.name);
        }
        for (const auto& group : report.rebalancing) {
            all +=
                fmt::format("{} rebalances {} times: {}\n", group.group, group.count, group.reason);
        }
        return all;
    }
};

struct RecordedSymptom {
    const char* scene;
    const char* conclusion;  // a part of it
    test::Setups setups = kEverySetup;
};

TEST(KafkaOutput, ASymptomIsRecognized) {
    const std::vector<RecordedSymptom> symptoms{
        {"recovery", "RECOVERY_CUT_DATA: log recovery truncated orders-0: Corruption found"},
        {"recovery", "RECOVERY_CUT_DATA: log recovery truncated payments-0: Found invalid offset"},
        {"indexes_rebuilt", "files of /volume/data-0/payments-0/00000000000000000000.log\n"},
        {"indexes_rebuilt", "files of /volume/data-0/refunds-0/00000000000000000000.log\n"},
        {"index_refuses", "CORRUPT_INDEX: the index /volume/data-0/orders-0/0"},
        {"one_directory_fails", "LOG_DIR_OFFLINE: Kafka took the log directory /volume/second off"},
        {"one_directory_fails", "CHECKPOINT_DAMAGED: Kafka cannot read /volume/second/log-start-"},
        {"coordinators_damaged", "GROUP_COORDINATOR_FAILED of __consumer_offsets-0\n"},
        {"coordinators_damaged", "could not load all of __consumer_offsets-0", test::kKafkaThree},
        {"coordinators_damaged", "could not load all of __transaction_state-0"},
        {"coordinators_damaged", "SHARE_COORDINATOR_FAILED of __share_group_state-0\n", kKafkaFour},
        {"uncleanable", "COMPACTION_STOPPED of profiles-0\n"},
        {"uncleanable", "REPLICA_DAMAGED: the copy of profiles-0 on kafka-1"},
        {"damage_read", "REPLICA_DAMAGED: the copy of size-0 on kafka-1"},
        {"damage_fetched", "REPLICA_DAMAGED: the copy of checksum-0 on kafka-0"},
        {"append_failed", "REPLICATION_FAILED of offsets-0\n"},
        {"leader_unreachable", "LEADER_UNREACHABLE: the broker cannot fetch from kafka-0"},
        {"group_too_large", "GROUP_STATE_TOO_LARGE: "},
        {"future_timestamp", "keeps retention from deleting future-0", kKafkaFour},
        {"expired_on_arrival", "retention has deleted new records of seconds-0"},
        {"upload_fails", "REMOTE_UPLOADS_BEHIND: ", kKafkaFour},
        {"remote_index_stops", "REMOTE_INDEX_STOPPED: "},
        {"peers_not_authorized", "BROKERS_REFUSED\n"},
        {"peers_not_authenticated", "BROKERS_REFUSED\n"},
        {"no_login", "BROKERS_REFUSED\n"},
        {"no_login", "AUTHENTICATION_FAILED 127.0.0.1 ", test::kKafkaThree},
        {"no_login", "AUTHENTICATION_MISSING ", kKafkaFour},
        {"wrong_password", "AUTHENTICATION_FAILED 127.0.0.1 "},
        {"denied", "TOPIC_AUTHORIZATION_FAILED User:bob WRITE orders\n"},
        {"request_too_large", "REQUEST_TOO_LARGE "},
        {"too_many_connections", "TOO_MANY_CONNECTIONS "},
        {"classic_rebalances", "billing rebalances 8 times: "},
        {"consumer_rebalances", "consumer-group rebalances 8 times: Member member-1 f", kKafkaFour},
        {"share_rebalances", "share-group rebalances 8 times: Member member-1 fenced", kKafkaFour},
        {"streams_rebalances", "streams-group rebalances 8 times: Streams member ", kKafkaFour},
    };
    for (const auto& symptom : symptoms) {
        for (const auto& setup : symptom.setups) {
            // Some symptoms count only if they last.
            LogReaders readers;
            for (int repeat = 0; repeat < 4; ++repeat) {
                readers.now += 25s;
                readers.read(setup, symptom.scene);
            }
            EXPECT_THAT(readers.conclusions(), HasSubstr(symptom.conclusion))
                << setup << " " << symptom.scene;
        }
    }
}

TEST(KafkaOutput, ARepairEndsItsSymptom) {
    for (const auto& setup : kEverySetup) {
        LogReaders readers;
        for (const char* scene : {"coordinators_damaged", "damage_fetched", "damage_fetched"}) {
            readers.read(setup, scene);
        }
        EXPECT_THAT(readers.conclusions(),
                    ::testing::AllOf(HasSubstr("COORDINATOR_FAILED"), HasSubstr("checksum-0")));
        readers.read(setup, "coordinators_loaded");
        readers.read(setup, "copy_deleted");
        EXPECT_THAT(readers.conclusions(), Not(HasSubstr("COORDINATOR_FAILED"))) << setup;
        EXPECT_THAT(readers.conclusions(), Not(HasSubstr("checksum-0"))) << setup;
    }
}

bool is_logged_at(const std::string& level, const LogEntry& entry) {
    document::Document document;
    document.logging.level = level;
    const auto levels = parse_properties(render_log4j(document, Role::kafka));
    auto least = parse_log_level(level);
    for (const auto& [key, value] : levels) {
        if (("log4j.logger." + entry.logger + ".").starts_with(key + ".")) {
            least = parse_log_level(value);
        }
    }
    return least && entry.level >= *least;
}

// A rolling restart waits for this, so it must not depend on `logging.level`.
TEST(KafkaOutput, TheIndexOfTieredStorageIsSeenToLoadAtEveryLogLevel) {
    for (const auto& setup : kEverySetup) {
        for (const char* level : {"INFO", "WARN", "OFF"}) {
            LogReaders readers;
            bool was_loading = false;
            for (const auto& entry : test::recording(setup, "remote_index_loads").entries) {
                if (is_logged_at(level, entry)) {
                    readers.read(entry);
                }
                was_loading = was_loading || readers.remote.loading(readers.now);
            }
            EXPECT_TRUE(was_loading) << setup << " " << level;
            EXPECT_FALSE(readers.remote.loading(readers.now)) << setup << " " << level;
        }
    }
}

TEST(KafkaOutput, ALogLevelThatHidesASymptomIsReported) {
    const auto denial = test::recording("4.4.0-kraft", "denied").entries.at(0);
    for (const char* level : {"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF"}) {
        EXPECT_NE(is_logged_at(level, denial), find_quiet_log(level).has_value()) << level;
    }
}

TEST(KafkaOutput, TheLoadingOfLogsIsFollowed) {
    for (const auto& setup : kEverySetup) {
        for (const auto& [scene, verb] :
             {std::pair("recovery", "recovering"), {"indexes_rebuilt", "loading"}}) {
            RecoveryProgress progress;
            std::vector<std::string> told;
            for (const auto& entry : test::recording(setup, scene).entries) {
                progress = is_logged_at("OFF", entry) ? advance(progress, entry) : progress;
                told.push_back(progress.in_words());
            }
            const int logs = setup.starts_with('4') ? 6 : 5;
            EXPECT_THAT(told, ::testing::IsSupersetOf(
                                  {fmt::format("{} logs: 0 of {} done", verb, logs),
                                   fmt::format("{0} logs: {1} of {1} done", verb, logs)}))
                << setup;
            EXPECT_FALSE(progress.loading) << setup;
        }
    }
}

TEST(KafkaOutput, TheWaitForZooKeeperIsFollowed) {
    for (const auto& setup : test::kWithZooKeeper) {
        ZooKeeperWait wait;
        std::vector<bool> changes;
        for (const auto& entry : test::recording(setup, "waiting_for_zookeeper").entries) {
            if (wait.on_entry(entry)) {
                changes.push_back(wait.since().has_value());
            }
        }
        EXPECT_THAT(changes, ::testing::ElementsAre(true, false)) << setup;
        for (const auto& entry : test::recording(setup, "recovery").entries) {
            wait.on_entry(entry);
        }
        wait.on_entry({.time = WallTime::max()});
        EXPECT_FALSE(wait.since()) << setup << " has connected";
    }
}

TEST(KafkaOutput, AMoveLearnsWhyAReplicaIsNotCopied) {
    const auto asked =
        LogMatcher::make({.level = LogLevel::error, .grep = coordinator::kFetcherEntries}).value();
    for (const auto& setup : kEverySetup) {
        for (const auto& [scene, topic, cause] :
             {std::tuple("damage_fetched", "checksum", "CorruptRecordException"),
              {"append_failed", "offsets", "OffsetsOutOfOrderException"}}) {
            std::string lines;
            for (const auto& entry : test::recording(setup, scene).entries) {
                lines += asked.matches(entry) ? to_json_line(entry, "kafka-1") + "\n" : "";
            }
            const auto failure = coordinator::find_replica_failure(1, lines, {{topic, {0}}});
            EXPECT_THAT(failure ? failure->message : "", HasSubstr(cause)) << setup;
        }
    }
}

}  // namespace
}  // namespace ballast::agent
