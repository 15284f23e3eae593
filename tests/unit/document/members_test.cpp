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
