#include <gmock/gmock.h>

#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/own_changes.hpp"
#include "coordinator/guard/requests.hpp"
#include "coordinator/guard/risky_settings.hpp"
#include "tests/sim/declarations/kafka_model.hpp"

namespace ballast::guard {
namespace {

static_assert(!std::is_constructible_v<Approved<TopicDeletion>, TopicDeletion>);

TEST(Guard, ReadsValuesAsKafkaDoesAndDistrustsTheRest) {
    for (const auto& [key, from, to, loses] :
         {std::tuple{"retention.ms", "-1", "60000 ", true},
          {"retention.ms", "-1", "+60000", true},
          {"retention.ms", "100", "\x1f+0100\n", false},
          {"retention.ms", "100", " -1", false},
          {"retention.ms", "100", "+-1", true},
          {"retention.ms", "100", "-1.0", true},
          {"retention.ms", "100", "-0", true},
          {"retention.ms", "100", "\uff15", true},
          {"retention.ms", "100", "99999999999999999999", true},
          {"log.retention.bytes", "", "5", true},
          {"delete.retention.ms", "86400000", "1000", true},
          {"log.cleaner.delete.retention.ms", "86400000", "1000", true},
          {"min.compaction.lag.ms", "5", "0", true},
          {"max.compaction.lag.ms", "5", "6", false},
          {"cleanup.policy", "compact,delete", " delete , compact", false},
          {"cleanup.policy", "compact", "compact, delete", true},
          {"unclean.leader.election.enable", "false", " True ", true},
          {"unclean.leader.election.enable", "", "FALSE", false},
          {"remote.storage.enable", "true", "false", true},
          {"errors.deadletterqueue.group.enable", "true", "false", true},
          {"errors.deadletterqueue.copy.record.enable", "true", "false", true},
          {"errors.deadletterqueue.copy.record.enable", "false", "true", false},
          {"max.message.bytes", "5", "x", false}}) {
        EXPECT_EQ(!setting_risk(key, from, to).empty(), loses) << key << " " << to;
    }
}

TEST(Guard, NamesTheLocalRetentionOfATieredTopic) {
    const TopicChange change{.settings = {{"retention.ms", "-1", "1000"}}, .is_tiered = true};
    EXPECT_THAT(effects_of(change).at(0).message, testing::EndsWith("lower local.retention.ms"));
}

TEST(Guard, BindsAConsentToTheTopicAndTheReplacedValue) {
    const TopicChange change{.topic = "a", .id = {{1}}, .settings = {{"retention.ms", "9", "1"}}};
    const Consent consent{.effects = {effects_of(change).at(0).id()}};
    EXPECT_TRUE(approve(change, consent));
    EXPECT_FALSE(approve(change, {.less_security = true}));
    auto other = change;
    other.id = {{2}};
    EXPECT_FALSE(approve(other, consent));
    other = change;
    other.settings[0].from = "-1";
    EXPECT_EQ(approve(other, consent).error().code, "NOT_CONFIRMED");
    EXPECT_FALSE(approve(BrokerChange{{{"log.retention.ms", "", "1"}}}, consent));
}

TEST(Guard, AsksBeforeAHigherMinimumBlocksWrites) {
    struct Case {
        const char* from;
        SettingValue to;
        int in_sync;
        bool blocks;
    };
    for (const auto& [from, to, in_sync, blocks] : {Case{"2", "3", 2, true},
                                                    {"1", " +3 ", 2, true},
                                                    {"", "2", 1, true},
                                                    {"1", std::nullopt, 1, true},
                                                    {"1", "2", 2, false},
                                                    {"2", "3", 1, false},
                                                    {"3", "2", 1, false}}) {
        const TopicChange change{
            .topic = "a", .settings = {{kMinIsrKey, from, to}}, .lagging = {{"a-0", in_sync}}};
        const auto open = unconfirmed(effects_of(change), {.less_security = true});
        ASSERT_EQ(std::ranges::any_of(open, &Effect::blocks_writes), blocks)
            << from << " " << to.value_or("");
        EXPECT_TRUE(approve(change, {.loss = true, .unavailable = true}));
        EXPECT_EQ(approve(change, {.loss = true, .irreversible = true}).has_value(), !blocks);
        EXPECT_TRUE(!blocks || approve(change, {.effects = {open.front().id()}}));
    }
}

TEST(Guard, LetsNoSessionOpenAResourceToEveryone) {
    AclChange change{.removed = {sim::read_acl("u", "a")},
                     .context = {.document = document::Document{}},
                     .source = AclSource::command};
    change.present = change.removed;
    const Consent session{.less_security = true, .is_session = true};
    EXPECT_TRUE(approve(change, session));
    change.context.document->authorization.allow_everyone = true;
    EXPECT_EQ(approve(change, session).error().code, "SESSION_NOT_ALLOWED");
    EXPECT_TRUE(approve(change, {.less_security = true}));
}

TEST(Guard, AsksForWhatAFileOrAnImportDoesNotName) {
    using enum AclSource;
    const auto allow = sim::read_acl("u", "a");
    const auto deny = sim::read_acl("u", "a", true);
    const auto asks = [](AclChange change, AclSource source) {
        change.source = source;
        change.context.document = document::Document{};
        return !approve(change, {});
    };
    for (const auto source : {file, import, command}) {
        EXPECT_FALSE(asks({.added = {allow, deny}}, source));
        EXPECT_EQ(asks({.removed = {allow}}, source), source == import);
        EXPECT_EQ(asks({.removed = {deny}, .present = {allow}}, source), source != command);
        EXPECT_FALSE(asks({.removed = {deny}}, source)) << "no ACL allows what it denied";
        EXPECT_FALSE(asks({.removed = {allow}, .present = {sim::read_acl("u", "*")}}, source));
    }
    EXPECT_FALSE(approve(AclChange{.removed = {allow}}, {.loss = true}))
        << "without the configuration, any resource may open";
}

TEST(Guard, WarnsOfSettingsThatOnlyAffectNewRecords) {
    const auto warns = [](const char* key, const char* from, const SettingValue& to) {
        const TopicChange change{.topic = "a", .settings = {{key, from, to}}};
        EXPECT_TRUE(approve(change, {}));
        return !effects_of(change).empty();
    };
    EXPECT_TRUE(warns("message.timestamp.type", "LogAppendTime", "CreateTime"));
    EXPECT_TRUE(warns("message.timestamp.type", "LogAppendTime", std::nullopt));
    EXPECT_FALSE(warns("message.timestamp.type", "CreateTime", "LogAppendTime"));
    EXPECT_TRUE(warns("max.message.bytes", "5000", " 20"));
    EXPECT_FALSE(warns("max.message.bytes", "5000", "6000"));
}

TEST(Guard, KeepsTheAclsOfAResourceInOneRequest) {
    AclChange change;
    for (const auto& [topic, count] : {std::pair{"first", 1U}, {"second", 2U}, {"third", 3U}}) {
        for (int user = 0; user < 4'000; ++user) {
            change.added.push_back(sim::read_acl(std::to_string(user), topic));
        }
        const auto requests = request_for(approve(change, {}).value()).create;
        EXPECT_EQ(requests.size(), count);
        EXPECT_THAT(requests, testing::Contains(testing::HasSubstr(topic)).Times(1));
    }
}

TEST(Guard, GivesOwnChangesOnlyNarrowApprovals) {
    using enum kafka::OwnPurpose;
    const auto of_topic = [](const char* key) {
        return kafka::IncrementalAlterConfigs{
            .resources = {{{kafka::ResourceType::topic, "a"}, {{.name = key}}}}};
    };
    for (const auto purpose :
         {throttle, cordon, canary, log_level, certificate_reload, journaled}) {
        EXPECT_FALSE(approve_own(purpose, of_topic("retention.ms")));
        EXPECT_FALSE(approve_own(purpose, kafka::DeleteTopics{.names = {"a"}}));
        EXPECT_EQ(
            approve_own(purpose, of_topic("leader.replication.throttled.replicas")).has_value(),
            purpose == throttle);
        EXPECT_EQ(
            approve_own(purpose, kafka::DeleteTopics{.names = {kafka::kCanaryTopic}}).has_value(),
            purpose == canary);
        EXPECT_FALSE(approve_own(purpose, of_topic("min.insync.replicas")));
        EXPECT_EQ(approve_own(purpose,
                              kafka::AlterPartitionReassignments{
                                  .topics = {{kafka::kCanaryTopic, {}}, {"a", {}}}})
                      .has_value(),
                  purpose == journaled);
    }
}

TEST(MorePartitions, NeedAConsentOnlyIfTheyAreKnownToDoHarm) {
    guard::TopicChange change{.topic = "t", .partitions_from = 1, .partitions_to = 2};
    EXPECT_TRUE(guard::approve(change, {}));
    change.is_compacted = true;
    EXPECT_FALSE(guard::approve(change, {}));
    change.is_compacted = false;
    change.stateful_readers = "word-count";
    EXPECT_TRUE(guard::approve(change, {}).error().message.contains("word-count"));
    EXPECT_TRUE(guard::approve(change, {.irreversible = true}));
}

}  // namespace
}  // namespace ballast::guard
