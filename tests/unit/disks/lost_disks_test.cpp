#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/admin/topics/metadata_log.hpp"
#include "coordinator/reconcile/actions/lost_replicas.hpp"

namespace ballast::cli {
namespace {

std::string fate_of(const LostReplicas& lost) {
    if (!lost.away.empty()) {
        return "refused";
    }
    if (!lost.behind.empty()) {
        return "elect another";
    }
    return lost.alone.empty() ? "no loss" : "start empty";
}

// Broker 2 is replaced; 0 and 1 are online, 3 is down.
TEST(LostDisks, TheFateOfAPartitionDependsOnWhoMayHaveItsLastRecords) {
    struct Row {
        const char* what;
        kafka::Partition partition;
        Survivors survivors;
        const char* fate;
    };
    const std::vector<Row> rows{
        {"a stale replica online, another down",
         {.replicas = {2, 1, 3}, .isr = {2}},
         {},
         "refused"},
        {"that one is named as lost",
         {.replicas = {2, 1, 3}, .isr = {2}},
         {.also_lost = {3}},
         "elect another"},
        {"another one is named",
         {.replicas = {2, 1, 3}, .isr = {2}},
         {.also_lost = {1}},
         "refused"},
        {"a replica on a failed disk of an online broker",
         {.replicas = {2, 1, 0}, .isr = {2}, .offline = {2, 0}},
         {},
         "refused"},
        {"all replicas lost", {.replicas = {2, 3}}, {.also_lost = {3}}, "start empty"},
        {"its log is on a surviving disk",
         {.replicas = {2, 1}, .isr = {2}},
         {.logs = {"t-0"}},
         "no loss"},
        {"empty ISR, only replica", {.replicas = {2}}, {.eligible = {{"t-0", {2}}}}, "start empty"},
        {"empty ISR, the only eligible one",
         {.replicas = {2, 1}},
         {.eligible = {{"t-0", {2}}}},
         "elect another"},
        {"empty ISR, another eligible one is down",
         {.replicas = {2, 1, 3}},
         {.eligible = {{"t-0", {3, 2}}}},
         "refused"},
        {"empty ISR, not eligible", {.replicas = {2, 3}}, {.eligible = {{"t-0", {3}}}}, "no loss"},
        {"empty ISR, nobody eligible",
         {.replicas = {2, 3}},
         {.eligible = {{"t-0", {}}}},
         "refused"},
        {"empty ISR, no replica here", {.replicas = {3}}, {}, "no loss"},
    };
    for (const auto& row : rows) {
        const kafka::Metadata metadata{.brokers = {{.id = 0}, {.id = 1}},
                                       .topics = {{.name = "t", .partitions = {row.partition}}}};
        const auto lost = find_lost_replicas(metadata, 2, row.survivors);
        EXPECT_EQ(fate_of(lost), row.fate) << row.what;
        // The agent holds the start in exactly these cases.
        EXPECT_EQ(
            kafka::find_missing_replicas(metadata, row.survivors.eligible, 2, row.survivors.logs)
                .empty(),
            lost.empty())
            << row.what;
    }
}

TEST(LostDisks, OnlyAnAcceptedPartitionThatLostAllReplicasIsElectedAfterTheStart) {
    const kafka::Metadata metadata{
        .topics = {{.name = "t",
                    .partitions = {{.index = 0, .replicas = {2, 3}},
                                   {.index = 1, .replicas = {2, 3}},
                                   {.index = 2, .replicas = {2, 3, 4}},
                                   {.index = 3, .leader = 3, .replicas = {2, 3}},
                                   {.index = 4, .replicas = {2}}}}}};
    EXPECT_THAT(find_abandoned_partitions(metadata, 2, {3}, {"t-0", "t-2", "t-3", "t-4"}),
                testing::ElementsAre(kafka::TopicPartitions{"t", {0, 4}}));
}

TEST(LostDisks, TheMetadataLogIsInThePinnedDirectoryOrElseInTheFirst) {
    const auto found = [](const char* dir, const char* roles, const char* pinned) {
        const auto log = metadata_log_in(dir, {{.name = "process.roles", .value = roles},
                                               {.name = "metadata.log.dir", .value = pinned},
                                               {.name = "log.dirs", .value = "/v/one,/v/two"}});
        return log ? log->dir + (log->of_controller ? " of a controller" : "") : "";
    };
    EXPECT_EQ(found("one", "broker,controller", ""), "/v/one of a controller");
    EXPECT_EQ(found("/v/one/", "broker", ""), "/v/one");
    EXPECT_EQ(found("two", "broker", ""), "");
    EXPECT_EQ(found("two", "broker", "/v/two"), "/v/two");
    EXPECT_EQ(found("one", "broker", "/v/two"), "");
    EXPECT_EQ(found("one", "", ""), "") << "ZooKeeper mode";
}

}  // namespace
}  // namespace ballast::cli
