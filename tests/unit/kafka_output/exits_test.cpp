// Each cause of an exit must get the same verdict on every version and quorum.
#include <gmock/gmock.h>

#include "agent/logs/log_store.hpp"
#include "agent/recovery/checkpoint_damaged.hpp"
#include "agent/recovery/conditions.hpp"
#include "tests/unit/kafka_output/recordings.hpp"
#include "tests/unit/logs/log_test_support.hpp"

namespace ballast::agent {
namespace {

using enum AfterExit;
using test::kEverySetup;

struct RecordedExit {
    const char* scene;
    const char* code;
    AfterExit after;
    const char* reason;  // a part of it
    test::Setups setups = kEverySetup;
};

// The store shortens the entries, as it does in an agent.
ExitFacts facts_of_exit(const test::Recording& exit) {
    const test::TemporaryFolder folder;
    LogStore store({.folder = folder.path(), .name = "kafka", .node = "kafka-0"});
    for (const auto& entry : exit.entries) {
        store.append(entry);
    }
    return {.node = "kafka-0",
            .exit_code = 1,
            .served = exit.state.ends_with("served"),
            .recent = store.recent()};
}

TEST(KafkaOutput, AnExitIsExplained) {
    const std::vector<RecordedExit> exits{
        {"bad_value", "CONFIG_REFUSED", hold, "Invalid value many for configuration"},
        {"missing_class", "CONFIG_REFUSED", hold, "class not found: com.example.Missing"},
        {"missing_reporter", "CONFIG_REFUSED", hold, "class not found: com.example.Missing"},
        {"other_node", "BROKER_ID_MISMATCH", restart, "Stored node id 7"},
        {"other_cluster", "CLUSTER_ID_MISMATCH", restart, "Invalid cluster.id in: /volume/"},
        {"foreign_folder", "FOREIGN_FOLDER", hold, "'lost+found' is not in the form"},
        {"overlapping_offsets", "CORRUPT_INDEX", hold, "/orders-0/00000000000000000000.index"},
        {"directory_locked", "LOG_DIR_LOCKED", restart, ".lock in /volume/data-0"},
        {"unusable_directory", "ALL_LOG_DIRS_FAILED", restart, "first error: Error while reading"},
        {"epoch_checkpoint", "ALL_LOG_DIRS_FAILED", restart, "orders-0/leader-epoch-checkpoint"},
        {"disk_full", "DISK_FULL", restart, "replication-offset-checkpoint"},
        {"metadata_directory_full", "DISK_FULL", restart, "replication-offset", test::kWithKRaft},
        {"open_files", "TOO_MANY_OPEN_FILES", restart, "limit on open files"},
        {"port_taken", "PORT_TAKEN", restart, "127.0.0.1:9092"},
        {"controller_port_taken", "PORT_TAKEN", restart, "127.0.0.1:9094", test::kWithKRaft},
        {"no_quorum", "CONTROLLERS_UNREACHABLE", excused, "could not register", test::kWithKRaft},
        {"no_quorum", "ZOOKEEPER_UNREACHABLE", excused, "Timed out waiting", test::kWithZooKeeper},
        {"still_registered", "STALE_REGISTRATION", excused, "not expired", test::kWithZooKeeper},
        {"stopped_in_startup", "STOPPED_IN_STARTUP", restart, "SIGTERM", test::kWithZooKeeper},
    };
    for (const auto& exit : exits) {
        for (const auto& setup : exit.setups) {
            SCOPED_TRACE(setup + " " + exit.scene);
            const auto recording = test::recording(setup, exit.scene);
            EXPECT_THAT(recording.state, ::testing::StartsWith("exit 1"));
            const auto verdict = explain_exit(facts_of_exit(recording));
            EXPECT_EQ(verdict.finding.code, exit.code);
            EXPECT_EQ(verdict.after, exit.after);
            EXPECT_THAT(verdict.finding.reason, ::testing::HasSubstr(exit.reason));
        }
    }
}

TEST(KafkaOutput, ADamagedCheckpointMakesTheAgentLookAtTheFiles) {
    for (const auto& setup : kEverySetup) {
        for (const char* scene :
             {"epoch_checkpoint", "partition_metadata", "empty_partition_metadata"}) {
            EXPECT_TRUE(may_be_a_damaged_checkpoint(facts_of_exit(test::recording(setup, scene))))
                << setup << " " << scene;
        }
        EXPECT_FALSE(
            may_be_a_damaged_checkpoint(facts_of_exit(test::recording(setup, "foreign_folder"))));
    }
}

// If the files turn out to be whole, no condition knows this exception.
TEST(KafkaOutput, AnUnknownFailureOfAStartIsQuotedAndNotBlamedOnTheConfiguration) {
    for (const auto& setup : kEverySetup) {
        const auto verdict =
            explain_exit(facts_of_exit(test::recording(setup, "empty_partition_metadata")));
        EXPECT_EQ(verdict.finding.code, "FAILED") << setup;
        EXPECT_THAT(verdict.finding.reason, ::testing::HasSubstr("NullPointerException")) << setup;
    }
}

}  // namespace
}  // namespace ballast::agent
