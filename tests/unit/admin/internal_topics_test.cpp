// Which changes of a topic need --allow-internal.
#include "coordinator/admin/topics/internal_topics.hpp"

#include <gmock/gmock.h>

namespace ballast {
namespace {

TEST(InternalTopics, AChangeThatLetsTheirStateExpireNamesTheLoss) {
    const auto harm = [](const char* topic, const char* policy,
                         const guard::SettingChange& setting) {
        return harm_of_change({.name = topic}, policy, {.topic = topic, .settings = {setting}})
            .value_or(InternalTopicHarm{})
            .result;
    };
    for (const auto& limit :
         std::vector<guard::SettingChange>{{"retention.ms", "-1", "60000"},
                                           {"retention.ms", "-1", std::nullopt},
                                           {"retention.bytes", "-1", " 1000"}}) {
        EXPECT_THAT(harm("__remote_log_metadata", "delete", limit),
                    testing::HasSubstr("tiered storage"));
        EXPECT_THAT(harm("__share_group_state", "delete", limit),
                    testing::HasSubstr("share groups"));
        EXPECT_EQ(harm("__consumer_offsets", "compact", limit), "");
        EXPECT_EQ(harm("orders", "delete", limit), "");
    }
    for (const auto* const topic :
         {"__consumer_offsets", "__transaction_state", "__ballast_mirror.old"}) {
        EXPECT_NE(harm(topic, "compact", {"cleanup.policy", "compact", "compact,delete"}), "");
        EXPECT_EQ(harm(topic, "compact,delete", {"cleanup.policy", "compact,delete", "compact"}),
                  "");
    }
    EXPECT_EQ(harm("__remote_log_metadata", "delete", {"retention.ms", "60000", "-1"}), "");
    EXPECT_TRUE(
        harm_of_creation({.name = "__remote_log_metadata", .configs = {{"retention.ms", "1"}}}));
    EXPECT_FALSE(
        harm_of_creation({.name = "__remote_log_metadata", .configs = {{"retention.ms", "-1"}}}));
}

TEST(InternalTopicCreation, MustNotLeaveItsStateToTheDefaultRetention) {
    const auto harms = [](const char* name, std::map<std::string, std::string> configs) {
        return harm_of_default_retention({.name = name, .configs = std::move(configs)}).has_value();
    };
    EXPECT_TRUE(harms("__consumer_offsets", {}));
    EXPECT_FALSE(harms("__consumer_offsets", {{"cleanup.policy", "compact"}}));
    EXPECT_FALSE(harms("__remote_log_metadata", {{"retention.ms", "-1"}}));
    EXPECT_FALSE(harms("orders", {}));
}

}  // namespace
}  // namespace ballast
