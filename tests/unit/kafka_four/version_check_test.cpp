#include "coordinator/plan/changes/version_check.hpp"

#include <gmock/gmock.h>

#include "coordinator/plan/changes/upgrade_notes.hpp"

namespace ballast::coordinator {
namespace {

using kafka::DynamicConfig;
using kafka::ResourceType;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

document::Document kafka_with(const std::string& version,
                              std::map<std::string, std::string> config = {}) {
    auto document = document::new_document(version);
    document.kafka.config = std::move(config);
    return document;
}

VersionCheck check_one(const std::string& from, const std::string& to,
                       const DynamicConfig& config) {
    return check_version_change(kafka_with(from), kafka_with(to), std::span(&config, 1));
}

TEST(VersionCheckRules, RefuseSmallSegmentsFromKafka41On) {
    struct Row {
        const char* from;
        const char* to;
        const char* value;
        bool refused;
    };
    for (const auto& [from, to, value, refused] : {
             Row{"3.9.2", "4.4.0", "10240", true},
             Row{"3.9.2", "4.1.2", "1048575", true},
             Row{"4.0.2", "4.1.2", " +14 ", true},
             Row{"3.9.2", "4.10.0", "14", true},
             Row{"3.9.2", "4.4.0", "1048576", false},
             Row{"3.9.2", "4.0.2", "10240", false},
             Row{"3.8.1", "3.9.2", "10240", false},
             Row{"4.4.0", "3.9.2", "10240", false},
         }) {
        const auto check =
            check_one(from, to, {{ResourceType::topic, "a"}, "segment.bytes", value});
        EXPECT_EQ(check.refusals.size(), refused ? 1U : 0U) << from << " " << to << " " << value;
    }
    EXPECT_THAT(
        check_one("3.9.2", "4.4.0", {{ResourceType::topic, "a"}, "segment.bytes", "14"}).refusals,
        ElementsAre(HasSubstr("ballast topic alter a --config segment.bytes=1048576")));
}

TEST(VersionCheckRules, OnlyNoteRemovedTopicKeys) {
    const auto check =
        check_one("3.9.2", "4.0.2", {{ResourceType::topic, "a"}, "message.format.version", "3.0"});
    EXPECT_THAT(check.refusals, IsEmpty());
    EXPECT_THAT(check.notes,
                ElementsAre(HasSubstr("topic alter a --unset message.format.version")));
}

TEST(VersionCheckRules, RefuseDynamicBrokerConfigs) {
    const auto refusals = [](const char* broker) {
        return check_one("3.9.2", "4.0.2",
                         {{ResourceType::broker, broker}, "log.segment.bytes", "65536"})
            .refusals;
    };
    EXPECT_THAT(refusals(""), ElementsAre(HasSubstr("--entity-default --delete-config log.segm")));
    EXPECT_THAT(refusals("2"), ElementsAre(HasSubstr("--entity-name 2 --delete-config log.segm")));
}

TEST(VersionCheckRules, RefuseConfiguredValuesThatOnlyTheOldVersionAccepts) {
    struct Row {
        const char* key;
        const char* value;
        bool refused;
    };
    for (const auto& [key, value, refused] : {
             Row{"log.segment.bytes", "65536", true},
             Row{"metadata.log.segment.bytes", "1048576", true},
             Row{"offsets.topic.segment.bytes", "65536", true},
             Row{"remote.log.manager.copier.thread.pool.size", "-1", true},
             Row{"listener.name.a.oauthbearer.sasl.server.callback.handler.class",
                 "org.apache.kafka.common.security.oauthbearer.secured.A", true},
             Row{"log.segment.bytes", "1048576", false},
             Row{"log.segment.bytes", "${dir:/a:b}", false},
             Row{"log.segment.bytes", "1", false},  // Not a matter of the version.
             Row{"log.message.format.version", "3.0", false},
         }) {
        const auto check = check_version_change(kafka_with("3.9.2", {{key, value}}),
                                                kafka_with("4.4.0", {{key, value}}), {});
        EXPECT_EQ(check.refusals.size(), refused ? 1U : 0U) << key << "=" << value;
    }
}

TEST(VersionCheckRules, NameADefaultThatBallastSetOnceAndByItsConfigurationKey) {
    const auto from = kafka_with("3.9.2", {{"log.segment.bytes", "65536"}});
    const std::vector<DynamicConfig> dynamic{
        {{ResourceType::broker, ""}, "log.segment.bytes", "65536"}};
    for (const auto* wanted : {"65536", "1048576"}) {
        EXPECT_THAT(check_version_change(from, kafka_with("4.4.0", {{"log.segment.bytes", wanted}}),
                                         dynamic)
                        .refusals,
                    ElementsAre(HasSubstr("ballast apply --set kafka.config.log.segment.bytes=")));
    }
}

TEST(VersionCheckRules, BoundTheirOutput) {
    const std::vector<DynamicConfig> dynamic(
        80, DynamicConfig{{ResourceType::topic, "a"}, "segment.bytes", "14"});
    const auto check = check_version_change(kafka_with("3.9.2"), kafka_with("4.4.0"), dynamic);
    ASSERT_THAT(check.refusals, SizeIs(51));
    EXPECT_THAT(check.refusals.back(), HasSubstr("30 more"));
}

TEST(VersionCheckRules, AllowADowngradeOnlyAtKnownOldFeatureLevels) {
    EXPECT_FALSE(is_finalized_beyond(kafka::release_levels("3.9"), kafka_with("3.9.2")));
    EXPECT_TRUE(is_finalized_beyond(kafka::release_levels("4.0"), kafka_with("3.9.2")));
    EXPECT_TRUE(is_finalized_beyond({}, kafka_with("3.9.2")));
}

TEST(VersionCheckRules, TellOfScramClientsThatKafka4Refuses) {
    EXPECT_THAT(upgrade_notes(kafka_with("3.9.2"), kafka_with("4.0.2")),
                Contains(HasSubstr("SCRAM authentication from librdkafka before 2.6.1")));
}

}  // namespace
}  // namespace ballast::coordinator
