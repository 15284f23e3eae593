#include "coordinator/inventory/inventory_changes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/inventory/full_inventory.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

TEST(InventoryChanges, AreNoneWhereNothingDiffers) {
    const auto same = compare(test::full_inventory(), test::full_inventory(), true);
    EXPECT_TRUE(same.is_empty());
    EXPECT_THAT(same.left, IsEmpty());
}

TEST(InventoryChanges, MakeAnEmptyClusterWhole) {
    const auto changes =
        compare({.topics = {}, .acls = std::set<kafka::Acl>{}}, test::full_inventory(), false);
    EXPECT_EQ(changes.new_topics, test::full_inventory().topics);
    EXPECT_THAT(changes.brokers, SizeIs(1));
    EXPECT_THAT(changes.quotas, SizeIs(1));
    EXPECT_THAT(changes.new_acls, SizeIs(2));
}

TEST(InventoryChanges, TakeBackWhatWasChangedByMistake) {
    auto present = test::full_inventory();
    auto& orders = present.topics.at("orders");
    orders.config = {{"retention.ms", "1"}, {"cleanup.policy", "compact"}};
    orders.partitions = 3;
    present.quotas.begin()->second["producer_byte_rate"] = 1;
    present.quotas.begin()->second["consumer_byte_rate"] = 1;
    const auto careful = compare(present, test::full_inventory(), false);
    EXPECT_THAT(careful.topics.at("orders").unset, IsEmpty());
    EXPECT_THAT(careful.quotas.at(0).changes, SizeIs(1));
    EXPECT_THAT(careful.left,
                ElementsAre(HasSubstr("cleanup.policy is not in the file and is kept"),
                            HasSubstr("1 quota")));
    const auto changes = compare(present, test::full_inventory(), true);
    ASSERT_TRUE(changes.topics.contains("orders"));
    EXPECT_EQ(changes.topics.at("orders"), (TopicRestoration{.partitions = 6,
                                                             .config = {{"retention.ms", "60000"}},
                                                             .unset = {"cleanup.policy"}}));
    EXPECT_THAT(changes.topics, SizeIs(1));
    ASSERT_THAT(changes.quotas, SizeIs(1));
    ASSERT_THAT(changes.quotas.front().changes, SizeIs(2));
    EXPECT_EQ(changes.quotas.front().changes[0].value, 1e7);
    EXPECT_EQ(changes.quotas.front().changes[1].value, std::nullopt);
}

TEST(InventoryChanges, LeaveWhatTheyCannotOrShouldNotTouchAndSaySo) {
    auto present = test::full_inventory();
    present.topics.at("orders").partitions = 12;
    present.topics.at("orders").replicas = 2;
    present.topics["new"] = {.partitions = 1, .replicas = 1, .config = {}};
    present.brokers["num.io.threads"] = "16";
    present.quotas[{{"ip", "192.0.2.1"}}] = {{"connection_creation_rate", 5}};
    present.acls->insert(test::acl("User:mallory"));
    const auto careful = compare(present, test::full_inventory(), false);
    EXPECT_TRUE(careful.is_empty());
    EXPECT_THAT(careful.left,
                ElementsAre(HasSubstr("keeps its 12 partitions"),
                            HasSubstr("keeps its replication factor of 2"),
                            HasSubstr("num.io.threads is not in the file and is kept"),
                            HasSubstr("1 quota that is not in the file is kept"),
                            HasSubstr("1 ACL that is not in the file is kept")));
    const auto pruned = compare(present, test::full_inventory(), true);
    EXPECT_TRUE(pruned.new_topics.empty() && pruned.topics.empty()) << "a topic never goes";
    EXPECT_THAT(pruned.brokers, SizeIs(1));
    EXPECT_THAT(pruned.quotas, SizeIs(1));
    EXPECT_THAT(pruned.old_acls, ElementsAre(test::acl("User:mallory")));
}

TEST(InventoryChanges, NeitherSetNorRemoveAThrottle) {
    auto throttled = test::full_inventory();
    throttled.topics.at("orders").config["leader.replication.throttled.replicas"] = "0:1";
    throttled.topics.at("orders").config["follower.replication.throttled.replicas"] = "0:2";
    throttled.brokers["follower.replication.throttled.rate"] = "1000";
    throttled.brokers["replica.alter.log.dirs.io.max.bytes.per.second"] = "1000";
    EXPECT_TRUE(compare(throttled, test::full_inventory(), true).is_empty());
    EXPECT_TRUE(compare(test::full_inventory(), throttled, true).is_empty());
    EXPECT_EQ(compare({}, throttled, false).new_topics, test::full_inventory().topics);
}

TEST(InventoryChanges, KeepWhatEligibleLeaderReplicasDependOn) {
    constexpr const char* kKey = "min.insync.replicas";
    auto present = test::full_inventory();
    present.brokers[kKey] = "2";
    auto wanted = test::full_inventory();
    wanted.brokers.erase(kKey);
    EXPECT_THAT(compare(present, wanted, true).brokers, SizeIs(1));
    EXPECT_TRUE(compare(present, wanted, true, {.is_enabled = true}).is_empty());

    wanted.brokers[kKey] = wanted.topics.at("orders").config[kKey] = "3";
    EXPECT_THAT(compare(present, wanted, false, {.is_enabled = true}).topics, SizeIs(1));
    const auto offline =
        compare(present, wanted, false, {.is_enabled = true, .offline_topics = {"orders"}});
    EXPECT_TRUE(offline.is_empty());
    EXPECT_THAT(offline.postponed, SizeIs(2));
}

TEST(InventoryChanges, SayWhereNoAuthorizerIsAsked) {
    auto present = test::full_inventory();
    present.acls.reset();
    EXPECT_THAT(compare(present, test::full_inventory(), false).postponed,
                ElementsAre(HasSubstr("no authorizer")));
}

TEST(LostSince, NamesWhatIsGoneOrChangedAndNothingNew) {
    const Inventory before{.topics = {{"orders", {3, 3, {{"retention.ms", "1"}}}}},
                           .logins = {"alice SCRAM-SHA-512"}};
    auto present = before;
    present.topics["later"] = {};
    EXPECT_TRUE(lost_since(before, present).empty());
    present.topics["orders"].config.clear();
    present.logins.clear();
    EXPECT_EQ(lost_since(before, present),
              (std::vector<std::string>{"topic orders", "SCRAM credential alice SCRAM-SHA-512"}));
}

}  // namespace
}  // namespace ballast::coordinator
