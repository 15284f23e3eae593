// The files in records/ come from clusters with Kafka 4.4.0. Their formats are those of these
// commits: log_dirs.json 06fe67b, live-settings.json 71065ee, accepted.yaml 4a9fce7.
#include <gmock/gmock.h>

#include <filesystem>

#include "agent/node/log_dir_record.hpp"
#include "common/base/files.hpp"
#include "common/document/principals.hpp"
#include "coordinator/upkeep/settings_record.hpp"

namespace ballast {
namespace {

TEST(StoredRecords, NameTheDirectoryOfTheMetadataLog) {
    const NodeFolder folder{BALLAST_RECORDS};
    EXPECT_EQ(agent::recorded_metadata_dir(folder), folder.volume() / "data");
}

TEST(StoredRecords, NameTheDynamicSettingsThatBallastOwns) {
    const auto text = read_file(std::filesystem::path(BALLAST_RECORDS) / "live-settings.json");
    const auto record = coordinator::read_settings_record(text.value());
    ASSERT_TRUE(record) << record.error().message;
    EXPECT_EQ(record->cluster_id, "Mrp4HM0XFzq69tE5V3yG7w");
    EXPECT_THAT(record->settings,
                testing::ElementsAre(coordinator::BrokerSetting{"min.insync.replicas", "2"}));
    EXPECT_EQ(record->min_isr,
              (coordinator::MinIsrRecord{.value = 2, .configured = "", .eligible_leaders = true}));
}

TEST(StoredRecords, KeepTheStrictPrincipalMappingAndTheUsersRules) {
    const auto text = read_file(NodeFolder{BALLAST_RECORDS}.volume() / "state/accepted.yaml");
    const auto accepted = document::read_accepted(text.value(), "accepted.yaml");
    ASSERT_TRUE(accepted) << document::to_lines(accepted.error());
    EXPECT_FALSE(document::has_legacy_mapping(*accepted));
    EXPECT_EQ(document::mapping_rules(*accepted, "mutual"), "DEFAULT");
}

}  // namespace
}  // namespace ballast
