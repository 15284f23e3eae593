#include "common/document/members.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::document {
namespace {

using ::testing::ElementsAre;

Document three_of_five() {
    return with_replicas(with_replicas({}, Role::kafka, 5), Role::kafka, 3, {"kafka-1"});
}

TEST(Members, ThatAreNamedGoBeforeTheLastOnes) {
    EXPECT_THAT(ids_of(three_of_five(), Role::kafka), ElementsAre(0, 2, 3));
    EXPECT_THAT(ids_of(with_replicas(three_of_five(), Role::kafka, 4), Role::kafka),
                ElementsAre(0, 2, 3, 4));
    EXPECT_THAT(with_replicas(three_of_five(), Role::kafka, 1).kafka.removed, ElementsAre());
    EXPECT_THAT(ids_of(with_replicas({}, Role::zookeeper, 1, {"zookeeper-1"}), Role::zookeeper),
                ElementsAre(1));
}

TEST(Members, KeepTheirGapsWhateverAFileSays) {
    const auto accepted = read_accepted(to_yaml(three_of_five()), "kept").value();
    const auto handed_in =
        read("apiVersion: ballast/v1\nkafka: {replicas: 3}\n", "file", &accepted).value();
    EXPECT_THAT(ids_of(handed_in.document, Role::kafka), ElementsAre(0, 2, 3));
    EXPECT_FALSE(
        read_accepted("apiVersion: ballast/v1\nkafka: {removed: [zookeeper-1]}\n", "kept"));
}

TEST(Members, SkipTheIdsOfControllers) {
    const auto largest = with_replicas({}, Role::kafka, 1000);
    const auto ids = ids_of(largest, Role::kafka);
    ASSERT_EQ(ids.size(), 1000U);
    EXPECT_EQ(ids[99], 99);
    EXPECT_EQ(ids[100], 110);
    EXPECT_EQ(ids.back(), 1009);
    EXPECT_FALSE(has_node(largest, Role::kafka, 100));
    EXPECT_THAT(largest.kafka.removed, ElementsAre());
    EXPECT_TRUE(read_accepted(to_yaml(largest), "kept"));

    const auto smaller = with_replicas(largest, Role::kafka, 998, {"kafka-110", "kafka-99"});
    EXPECT_THAT(smaller.kafka.removed, ElementsAre("kafka-99", "kafka-110"));
    EXPECT_THAT(nodes_only_in(largest, smaller, Role::kafka), ElementsAre("kafka-99", "kafka-110"));
}

TEST(Members, CanBeReplacedUntilTheHighestId) {
    auto document = with_replicas({}, Role::kafka, 1000);
    const auto replace_oldest = [&](int count) {
        auto oldest = nodes_only_in(document, with_replicas({}, Role::kafka, 0), Role::kafka);
        oldest.resize(static_cast<std::size_t>(count));
        document = with_replicas(document, Role::kafka, 1000 - count, oldest);
        document = with_replicas(document, Role::kafka, 1000);
    };
    for (int round = 0; round < 10; ++round) {
        replace_oldest(899);
    }
    EXPECT_EQ(ids_of(document, Role::kafka).back(), 9999);
    EXPECT_TRUE(read_accepted(to_yaml(document), "kept"));
    replace_oldest(1);
    EXPECT_FALSE(read_accepted(to_yaml(document), "kept"));
}

TEST(Members, SurviveAChangeThatBeganBeforeTheyChanged) {
    Document changed;
    changed.kafka.config["num.io.threads"] = "16";
    for (const auto& current :
         {three_of_five(), with_replicas({}, Role::kafka, 4), with_replicas({}, Role::zookeeper, 5),
          with_replicas({}, Role::controller, 3), Document{}}) {
        auto expected = current;
        expected.kafka.config = changed.kafka.config;
        EXPECT_EQ(to_yaml(with_members_of(current, changed)), to_yaml(expected));
    }
}

}  // namespace
}  // namespace ballast::document
