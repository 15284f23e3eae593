#include "common/cluster/metadata_from.hpp"

#include <gtest/gtest.h>

namespace ballast {
namespace {

TEST(MetadataFrom, OfANodeGoesThereAndBack) {
    const std::vector<ZooKeeperPeer> zookeepers{{1, "127.10.1.1"}};
    const KafkaQuorum quorum{.cluster_id = "id", .controllers = {{100, "127.10.4.1"}}};

    for (const auto from : {MetadataFrom::both, MetadataFrom::controllers, MetadataFrom::both,
                            MetadataFrom::zookeeper}) {
        const auto broker = using_only(from, {.zookeepers = zookeepers, .quorum = quorum});
        EXPECT_EQ(metadata_from(broker), from);
        EXPECT_EQ(broker.zookeepers.size(), from == MetadataFrom::controllers ? 0U : 1U);
        EXPECT_EQ(broker.quorum.has_controller(100), from != MetadataFrom::zookeeper);
    }
}

TEST(MetadataFrom, OfARunningJvmIsThatOfTheFileItWasStartedBy) {
    EXPECT_EQ(metadata_from("broker.id=1\nzookeeper.connect=127.10.1.1:2181\n"),
              MetadataFrom::zookeeper);
    EXPECT_EQ(metadata_from("broker.id=1\nzookeeper.connect=127.10.1.1:2181\n"
                            "zookeeper.metadata.migration.enable=true\n"),
              MetadataFrom::both);
    EXPECT_EQ(metadata_from("node.id=1\nprocess.roles=broker\n"), MetadataFrom::controllers);
}

TEST(MetadataFrom, OfAControllerThatStillCopiesIsNotYetWithoutZooKeeper) {
    EXPECT_EQ(metadata_from("node.id=100\nprocess.roles=controller\n"
                            "zookeeper.metadata.migration.enable=true\n"),
              MetadataFrom::both);
}

}  // namespace
}  // namespace ballast
