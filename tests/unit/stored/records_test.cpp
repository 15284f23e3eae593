// The files in records/ come from clusters with Kafka 4.4.0. Their formats are those of these
// commits: log_dirs.json 06fe67b, live-settings.json 71065ee, accepted.yaml 4a9fce7, bundle.json
// 1159821, demo.backup eb8ba3d.
#include <gmock/gmock.h>

#include <filesystem>

#include "agent/node/log_dir_record.hpp"
#include "common/base/files.hpp"
#include "common/document/principals.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/state/backup_file.hpp"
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

TEST(StoredRecords, NameTheGenerationOfAHostBundle) {
    const auto set = read_bundle_set(BALLAST_RECORDS);
    ASSERT_TRUE(set) << set.error().message;
    EXPECT_EQ(set->generation, 1);
    EXPECT_EQ(set->id, "9f7f6ad5652a2311");
}

TEST(StoredRecords, IncludeAnEncryptedBackup) {
    const auto bytes = read_file(std::filesystem::path(BALLAST_RECORDS) / "demo.backup");
    const auto backup = decode_backup(bytes.value(), "backup format one");
    ASSERT_TRUE(backup) << backup.error().message;
    EXPECT_EQ(backup->files.size(), 21U);
    EXPECT_THAT(backup->files.at("cluster.yaml"), testing::HasSubstr("num.io.threads"));
    EXPECT_THAT(backup->journal, testing::HasSubstr("settings-1"));
}

}  // namespace
}  // namespace ballast
