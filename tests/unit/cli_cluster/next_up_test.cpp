#include "coordinator/cli/up/next_up.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

TEST(NextUp, TellsWhatTheAgentSays) {
    agent_api::NodeReport report{.name = "kafka-0"};
    EXPECT_EQ(held_next_start(report), "");
    report.next_start = agent_api::Finding{
        .code = "DISK_NEARLY_FULL", .reason = "1 MiB free", .next_step = "make room"};
    EXPECT_EQ(held_next_start(report),
              "kafka-0 would fail to start again: DISK_NEARLY_FULL: 1 MiB free; make room");
    report.next_start->next_step.clear();
    EXPECT_EQ(held_next_start(report),
              "kafka-0 would fail to start again: DISK_NEARLY_FULL: 1 MiB free");
}

TEST(NextUp, TellsWhatUpWillNotFindOnThisMachine) {
    const test::TemporaryFolder root;
    const ClusterFolder folder{root.path()};
    document::Document document;
    document.kafka.version = "3.0.99";
    document.kafka.jvm.home = "/none";
    document.zookeeper.jvm.home = "/none";
    ASSERT_TRUE(write_cluster_document(folder, document));
    EXPECT_THAT(obstacles_to_next_up(folder, {}, {}),
                ElementsAre(HasSubstr("Kafka 3.0.99 is not installed on this host"),
                            HasSubstr("/none (jvm.home) has no executable bin/java")));
}

}  // namespace
}  // namespace ballast::cli
