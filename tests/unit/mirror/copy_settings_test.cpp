// The settings that a copy gets while it is copied, and after the switch.
#include "coordinator/mirror/copy_settings.hpp"

#include <gmock/gmock.h>

namespace ballast::mirror {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

const std::string kNoLimit = std::to_string(kUnlimited);

// The source has the defaults of Kafka 3.9, and the target those of 4.4.
CopyFacts facts_with(const Settings& own, std::optional<kafka::Codec> codec = kafka::Codec::none) {
    CopyFacts facts{.source = {{{"cleanup.policy", "delete"},
                                {"retention.ms", "604800000"},
                                {"retention.bytes", "-1"},
                                {"max.message.bytes", "1048588"},
                                {"segment.bytes", "1073741824"},
                                {"compression.type", "producer"},
                                {"message.timestamp.type", "CreateTime"},
                                {"message.timestamp.before.max.ms", kNoLimit},
                                {"message.timestamp.after.max.ms", kNoLimit}}},
                    .target_defaults = {{"default.replication.factor", "2"},
                                        {"log.message.timestamp.before.max.ms", kNoLimit},
                                        {"log.message.timestamp.after.max.ms", "3600000"}},
                    .codec = codec};
    for (const auto& [key, value] : own) {
        facts.source.effective[key] = value;
        facts.source.own.insert(key);
    }
    return facts;
}

TEST(CopySettings, AreTheTopicsOwnExceptThoseThatBelongToTheSource) {
    auto facts = facts_with({{"segment.ms", "1000"},
                             {"min.insync.replicas", "3"},
                             {"leader.replication.throttled.replicas", "*"},
                             {"remote.storage.enable", "true"},
                             {"local.retention.ms", "5"},
                             {"vendor.key", "x"}});
    facts.rejected = {"vendor.key"};
    const auto copy = plan_copy(facts);
    EXPECT_EQ(copy.created.at("segment.ms"), "1000");
    EXPECT_THAT(copy.left_out,
                ElementsAre("leader.replication.throttled.replicas=*", "local.retention.ms=5",
                            "min.insync.replicas=3", "remote.storage.enable=true", "vendor.key=x"));
    EXPECT_EQ(plan_copy(facts_with({{"min.insync.replicas", "2"}})).created["min.insync.replicas"],
              "2");
}

TEST(CopySettings, GetTheSourcesTimestampLimitsBackAtTheSwitch) {
    auto usual = plan_copy(facts_with({})).deferred;
    EXPECT_EQ(usual["message.timestamp.after.max.ms"].after, kNoLimit);
    EXPECT_EQ(usual["message.timestamp.before.max.ms"].after, "");
    auto old = plan_copy(facts_with({{"message.timestamp.difference.max.ms", "5000"}}));
    EXPECT_EQ(old.deferred["message.timestamp.before.max.ms"], DeferredSetting(kNoLimit, "5000"));
    EXPECT_THAT(old.left_out, IsEmpty());
}

TEST(CopySettings, KeepTheCompressionAndLeaveRoom) {
    auto copy = plan_copy(
        facts_with({{"retention.bytes", "8000"}, {"segment.bytes", "4000"}}, kafka::Codec::zstd));
    EXPECT_EQ(copy.created["retention.bytes"], "15000");
    EXPECT_EQ(copy.deferred["compression.type"], DeferredSetting("zstd", ""));
    EXPECT_EQ(copy.deferred["max.message.bytes"], DeferredSetting("33554432", "1048588"));
    EXPECT_EQ(copy.deferred["segment.bytes"], DeferredSetting("2097164", "4000"));
    EXPECT_FALSE(plan_copy(facts_with({})).created.contains("compression.type"));
    EXPECT_EQ(plan_copy(facts_with({{"retention.bytes", "1"}}, {})).created["compression.type"],
              "gzip");
    EXPECT_EQ(plan_copy(facts_with({{"compression.type", "snappy"}}, kafka::Codec::gzip))
                  .created["compression.type"],
              "snappy");
}

TEST(CopySettings, KeepEverythingIfTheCleanupPolicyIsEmpty) {
    const auto facts = facts_with({{"cleanup.policy", ""}, {"retention.bytes", "8000"}});
    const auto copy = plan_copy(facts).created;
    EXPECT_EQ(copy.at("cleanup.policy"), "delete");
    EXPECT_EQ(copy.at("retention.ms"), "-1");
    EXPECT_EQ(copy.at("retention.bytes"), "-1");
    EXPECT_THAT(missing_settings(facts, facts_with({}).source), ElementsAre("retention.ms=-1"));
}

TEST(CopySettings, ThatAnExistingTopicLacksAreNamed) {
    const auto facts = facts_with({});
    EXPECT_THAT(missing_settings(facts, facts.source), IsEmpty());
    const auto stricter =
        facts_with({{"message.timestamp.after.max.ms", "3600000"}, {"cleanup.policy", "compact"}});
    EXPECT_THAT(missing_settings(facts, stricter.source),
                ElementsAre("cleanup.policy=delete", "message.timestamp.after.max.ms=" + kNoLimit));
}

}  // namespace
}  // namespace ballast::mirror
