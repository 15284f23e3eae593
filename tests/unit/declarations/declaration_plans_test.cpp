#include <gmock/gmock.h>

#include "common/document/document.hpp"
#include "coordinator/admin/declared/access_plan.hpp"
#include "coordinator/admin/declared/topic_plan.hpp"

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

class DeclaredObjects : public ::testing::Test {
  protected:
    TopicDescription topic_;
    coordinator::InventoryTopic applied_topic_;
    coordinator::Inventory present_{
        .topics = {}, .brokers = {}, .quotas = {}, .acls = std::set<kafka::Acl>()};
    coordinator::Inventory applied_;
    DeclarationReport report_;

    void SetUp() override {
        topic_.topic.partitions.resize(2);
        for (auto& partition : topic_.topic.partitions) {
            partition.replicas = {0, 1};
        }
        topic_.in_force = {{"retention.ms", "1000"}, {"max.message.bytes", "10"}};
    }
    // Plans the topic, and makes the changes of its settings.
    std::vector<std::string> declare_topic(const std::string& members) {
        report_ = {};
        const auto declared =
            document::read_declarations("topics: [{name: a, " + members + "}]", "").value();
        const auto plan = plan_declared_topic(declared.topics[0], topic_, applied_topic_, report_);
        for (const auto& setting : plan.change.settings) {
            if (setting.to) {
                set_by_hand(setting.name, *setting.to);
            } else {
                topic_.config.erase(setting.name);
            }
        }
        applied_topic_ = plan.applied;
        return describe_topic_change(plan.change);
    }
    void set_by_hand(const std::string& key, const std::string& value) {
        topic_.config[key] = topic_.in_force[key] = value;
    }
    coordinator::InventoryChanges declare_access(const std::string& text) {
        report_ = {};
        const auto plan = plan_declared_access(document::read_declarations(text, "").value(),
                                               present_, applied_, report_);
        present_.acls->insert(plan.changes.new_acls.begin(), plan.changes.new_acls.end());
        for (const auto& acl : plan.changes.old_acls) {
            present_.acls->erase(acl);
        }
        applied_ = parse_applied_record(record_text({plan.applied, {}})).value().objects;
        return plan.changes;
    }
};

TEST_F(DeclaredObjects, ShorterRetentionNeedsAMarkWithItsValue) {
    EXPECT_THAT(declare_topic("config: {retention.ms: 10, max.message.bytes: 20}"),
                ElementsAre(HasSubstr("max.message.bytes")));
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("`confirm: {retention.ms: 10}`")));
    EXPECT_THAT(
        declare_topic(
            "config: {retention.ms: 10, max.message.bytes: 20}, confirm: {retention.ms: 500}"),
        IsEmpty());
    EXPECT_THAT(
        declare_topic(
            "config: {retention.ms: 10, max.message.bytes: 20}, confirm: {retention.ms: 10}"),
        SizeIs(1));
    EXPECT_THAT(report_.refused, IsEmpty());
}

TEST_F(DeclaredObjects, AnOldMarkDoesNotUndoRetentionThatWasRaisedByHand) {
    const std::string entry = "config: {retention.ms: 10}, confirm: {retention.ms: 10}";
    ASSERT_THAT(declare_topic(entry), SizeIs(1));
    set_by_hand("retention.ms", "5000");
    for (int pass = 0; pass < 2; ++pass) {
        EXPECT_THAT(declare_topic(entry), IsEmpty());
        EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("retention.ms is 5000")));
    }
}

TEST_F(DeclaredObjects, OnlyASettingThatWasDeclaredIsRemoved) {
    set_by_hand("segment.ms", "7");
    ASSERT_THAT(declare_topic("config: {max.message.bytes: 20}"), SizeIs(1));
    EXPECT_THAT(declare_topic("partitions: 2"), ElementsAre(HasSubstr("max.message.bytes")));
    EXPECT_THAT(report_.drift,
                ElementsAre(HasSubstr("segment.ms is set to 7 but is not declared")));
}

TEST_F(DeclaredObjects, PartitionsAreAddedOnlyWithAMarkAndNeverRemoved) {
    EXPECT_THAT(declare_topic("partitions: 1"), IsEmpty());
    EXPECT_THAT(report_.refused, ElementsAre(HasSubstr("cannot remove partitions")));
    EXPECT_THAT(declare_topic("partitions: 4"), IsEmpty());
    EXPECT_THAT(declare_topic("partitions: 4, confirm: {partitions: 4}"),
                ElementsAre("partitions: 2 -> 4"));
}

TEST_F(DeclaredObjects, FewerReplicasNeedAMarkAndMoreDoNot) {
    for (const auto& [entry, moves] : {std::pair{"replicas: 1", 0U},
                                       {"replicas: 1, confirm: {replicas: 1}", 1U},
                                       {"replicas: 3", 1U},
                                       {"replicas: 2", 0U}}) {
        EXPECT_THAT(declare_topic(entry), IsEmpty());
        EXPECT_EQ(report_.reassignments.size(), moves) << entry;
    }
}

TEST_F(DeclaredObjects, AnAclIsRevokedWithItsLineButNotWithItsUser) {
    const auto with = [](const std::string& topics) {
        return "users: [{name: a, acls: [{operations: read, topics: [" + topics + "]}]}]";
    };
    EXPECT_THAT(declare_access(with("x, y")).new_acls, SizeIs(2));
    EXPECT_TRUE(declare_access(with("x, y")).is_empty());
    EXPECT_THAT(declare_access(with("x")).old_acls, SizeIs(1));
    EXPECT_TRUE(declare_access("users: []").is_empty());
    EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("no longer declared")));
    EXPECT_THAT(declare_access("users: [{name: a, delete: true}]").old_acls, SizeIs(1));
}

TEST_F(DeclaredObjects, AnAclThatWasAddedByHandIsReportedAndKept) {
    ASSERT_THAT(declare_access("acls: [{user: a, operations: read, topics: x}]").new_acls,
                SizeIs(1));
    applied_ = {};
    EXPECT_TRUE(declare_access("users: [{name: a}]").is_empty());
    EXPECT_THAT(report_.drift, ElementsAre(HasSubstr("is not declared")));
}

TEST_F(DeclaredObjects, ALimitIsRemovedWithItsLine) {
    const std::string entry = "users: [{name: a, quotas: {producer_byte_rate: 1000}}]";
    EXPECT_EQ(declare_access(entry).quotas.at(0).changes.at(0).value, 1000);
    present_.quotas = applied_.quotas;
    EXPECT_TRUE(declare_access(entry).is_empty());
    EXPECT_EQ(declare_access("users: [{name: a}]").quotas.at(0).changes.at(0).value, std::nullopt);
}

}  // namespace
}  // namespace ballast
