// The files in records/ come from a cluster with Kafka 4.4.0. log_dirs.json has the format of
// commit 06fe67b, and live-settings.json that of commit 71065ee.
#include <gmock/gmock.h>

#include <filesystem>

#include "agent/node/log_dir_record.hpp"
#include "common/files.hpp"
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

}  // namespace
}  // namespace ballast
