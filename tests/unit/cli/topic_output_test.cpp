#include "coordinator/cli/topics/topic_output.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/admin/topics/topic_json.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using test::FakeTerminal;

TopicDescription sample_topic() {
    return {.topic = {.name = "orders",
                      .partitions = {{.index = 0, .leader = 1, .replicas = {1, 2}, .isr = {1, 2}},
                                     {.index = 1, .leader = 2, .replicas = {2, 1}, .isr = {2}},
                                     {.index = 2, .leader = -1, .replicas = {1, 2}}}},
            .config = {{"retention.ms", "60000"}},
            .min_isr = {{1, 2}}};
}

Json::Value topic_json(const TopicDescription& topic, const PartitionFilter& filter,
                       const PartitionLogs& logs = {}) {
    return api::write(topic_message(topic, filter, {}, logs));
}

TEST(TopicOutput, MarksWhatIsNotWell) {
    FakeTerminal fake;
    auto described = sample_topic();
    described.settings = {{.name = "flush.ms", .value = "9"},
                          {.name = "retention.bytes", .value = "-1"}};
    auto topic =
        topic_json(described, {},
                   {{0, {.start = 5, .end = 90, .bytes = 4096}}, {2, {.problem = "no leader"}}});
    topic["groups"][0]["name"] = "billing";
    topic["groups"][0]["state"] = "Empty";
    topic["groups"][0]["topic_lag"] = 7;
    EXPECT_TRUE(
        render_topic(topic, OutputFormat::wide, fake.make()).contains("flush.ms=9 (default)"));
    EXPECT_EQ(render_topic(topic, OutputFormat::table, fake.make()),
              "orders: 3 partitions, replication factor 2\n"
              "  retention.ms=60000\n"
              "  retention.bytes=-1 (default)\n"
              "PARTITION  LEADER  REPLICAS  ISR  MIN-ISR  START  END   SIZE  NOTE\n"
              "        0       1  1,2       1,2        2      5   90  4 KiB\n"
              "        1       2  2,1       2          -      -    -      -  replicas out of sync\n"
              "        2    none  1,2       -          2      -    -      -  no leader\n"
              "\nGROUP    STATE  LAG\nbilling  Empty    7\n");
}

TEST(TopicOutput, ShowsOnlyWhatIsAskedFor) {
    FakeTerminal fake;
    auto topic = sample_topic();
    topic.min_isr = {{1, 1}, {2, 1}};
    const auto rows = [&](const PartitionFilter& trouble) {
        const auto text =
            render_topic(topic_json(topic, trouble), OutputFormat::table, fake.make());
        EXPECT_TRUE(text.starts_with("orders: 3 partitions, replication factor 2")) << text;
        return std::ranges::count(text, '\n') - 3;
    };
    EXPECT_EQ(rows({.under_replicated = true}), 2);
    EXPECT_EQ(rows({.at_min_isr = true}), 2);
    EXPECT_EQ(rows({.unavailable = true}), 1);
    topic.min_isr = {{1, 3}, {2, 3}};  // Kafka takes the number of replicas for it
    EXPECT_EQ(rows({.at_min_isr = true}), 2);
    topic.topic.partitions.resize(1);
    EXPECT_TRUE(
        render_topic(topic_json(topic, {.unavailable = true}), OutputFormat::table, fake.make())
            .ends_with("no partition matches the filter\n"));
}

TEST(TopicOutput, IsYamlAndJson) {
    FakeTerminal fake;
    TopicDescription topic = sample_topic();
    topic.topic.partitions.resize(1);
    EXPECT_EQ(
        render_topic(topic_json(topic, {}), OutputFormat::yaml, fake.make()),
        "config:\n  retention.ms: \"60000\"\ngroups: null\ninternal: false\nname: orders\n"
        "partitions:\n  - bytes: null\n    id: 0\n    isr:\n      - 1\n      - 2\n    leader: 1\n"
        "    log_end_offset: null\n    log_start_offset: null\n    min_isr: 2\n"
        "    replicas:\n      - 1\n      - 2\nreplication_factor: 2\nsettings: []\n");
    EXPECT_EQ(render_topics({}, OutputFormat::json, fake.make()), "{\n  \"topics\": []\n}\n");
}

TEST(TopicOutput, ListsOneRowATopic) {
    FakeTerminal fake;
    Json::Value list;
    list["topics"].append(json_object(
        {{"name", "orders"}, {"partitions", 3}, {"replication_factor", 2}, {"internal", false}}));
    list["topics"].append(json_object(
        {{"name", "__offsets"}, {"partitions", 0}, {"replication_factor", 0}, {"internal", true}}));
    EXPECT_EQ(render_topics(list, OutputFormat::table, fake.make()),
              "NAME       PARTITIONS  REPLICAS  KIND\n"
              "orders              3         2\n"
              "__offsets           0         0  internal\n");
}

// A broker's answer about one topic: its error and what it says.
}  // namespace
}  // namespace ballast::cli
