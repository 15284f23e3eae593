#include "coordinator/platform/kubernetes/config_map_inventories.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/declared/applied_record.hpp"

#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "coordinator/platform/kubernetes/config_map_migration.hpp"
#include "coordinator/platform/kubernetes/former_super_users.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/platform/local/local_platform.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using test::FakeKubernetes;
using ::testing::HasSubstr;

TEST(ConfigMapInventories, KeepThoseOfTheLastOperations) {
    const FakeKubernetes server;
    const auto api = server.api();
    EXPECT_EQ(kept_inventory(api, "demo", "roll-1").error().kind, ErrorKind::not_found);
    for (int number = 1; number <= 6; ++number) {
        ASSERT_TRUE(
            keep_inventory(api, "demo", "roll-" + std::to_string(number), std::to_string(number)));
    }
    EXPECT_EQ(kept_inventory(api, "demo", "roll-6"), "6");
    EXPECT_EQ(kept_inventory(api, "demo", "roll-2"), "2");
    EXPECT_THAT(kept_inventory(api, "demo", "roll-1").error().message,
                HasSubstr("only for the last 5"));
}

TEST(ConfigMapInventories, GiveWayWhereAnObjectHasNoRoom) {
    const FakeKubernetes server;
    const auto api = server.api();
    const std::string large(500U << 10U, 'x');
    ASSERT_TRUE(keep_inventory(api, "demo", "roll-1", large));
    ASSERT_TRUE(keep_inventory(api, "demo", "roll-2", "small"));
    ASSERT_TRUE(keep_inventory(api, "demo", "roll-3", large));
    EXPECT_FALSE(kept_inventory(api, "demo", "roll-1"));
    EXPECT_EQ(kept_inventory(api, "demo", "roll-2"), "small");
    const auto refused = keep_inventory(api, "demo", "roll-4", large + large);
    EXPECT_THAT(refused.error().message, HasSubstr("`ballast export`"));
}

TEST(ConfigMapInventories, NeverTakeTheRoomOfARecord) {
    const FakeKubernetes server;
    const auto api = server.api();
    const std::string large(600U << 10U, 'x');
    const auto declared = Record::applied_declarations;
    EXPECT_EQ(read_config_map_record(api, "demo", declared).error().kind, ErrorKind::not_found);
    ASSERT_TRUE(keep_inventory(api, "demo", "roll-1", large));
    ASSERT_TRUE(write_config_map_record(api, "demo", declared, large));
    EXPECT_FALSE(kept_inventory(api, "demo", "roll-1"));
    EXPECT_EQ(keep_inventory(api, "demo", "roll-2", large).error().kind, ErrorKind::refused);
    EXPECT_FALSE(write_config_map_record(api, "demo", Record::live_settings, large));
    for (int number = 3; number < 10; ++number) {
        ASSERT_TRUE(keep_inventory(api, "demo", "roll-" + std::to_string(number), "small"));
    }
    EXPECT_EQ(read_config_map_record(api, "demo", declared), large);
}

TEST(ConfigMapInventories, HaveTheRecordWhereTheLastReleaseWroteIt) {
    const FakeKubernetes server;
    const auto api = server.api();
    auto object = new_config_map("demo", "demo-inventories");
    object["data"]["applied-declarations"] =
        read_file(std::filesystem::path(BALLAST_REVOKED) / kDeclarationsRecord).value();
    ASSERT_TRUE(run_here(
        api.ask({.verb = KubernetesVerb::create, .resource = kConfigMaps, .body = object})));
    ASSERT_TRUE(migrate_config_maps(api, "demo"));
    const auto text = read_config_map_record(api, "demo", Record::applied_declarations).value();
    const auto record = parse_applied_record(text).value();
    EXPECT_EQ(record.removed.size(), 2U);
    EXPECT_FALSE(record.doubts_grants);
}

TEST(FormerSuperUsers, AreThoseOfEveryReplacedConfiguration) {
    const FakeKubernetes server;
    const auto api = server.api();
    ASSERT_TRUE(run_here(api.ask({.verb = KubernetesVerb::create,
                                  .resource = kConfigMaps,
                                  .body = new_config_map("demo", mark_of("demo"))})));
    for (const auto* const user : {"leaver", "admin"}) {
        Json::Value data;
        ASSERT_TRUE(add_super_users(data, api, "demo",
                                    {.authorization = {.is_on = true, .super_users = {user}}}));
        ASSERT_TRUE(run_here(patch_mark(api, "demo", data)));
    }
    const auto history = listed_super_users(api, "demo");
    EXPECT_TRUE(history.is_complete);
    EXPECT_THAT(history.ever, testing::ElementsAre("User:admin", "User:leaver"));
}

TEST(MovedCoordinator, TakesTheSettingsRecordOnce) {
    const ::ballast::test::TemporaryFolder cluster;
    const auto folder = cluster.path() / "coordinator";
    ASSERT_TRUE(make_folders(folder));
    const auto platform = make_local_platform(folder, nullptr);
    const auto install = [&] {
        return write_file_durably(
                   folder / "operations.json",
                   R"({"epoch":7,"operations":[],"revisions":[],"live_settings":"moved"})") &&
               platform->open_journal();
    };
    ASSERT_TRUE(install());
    EXPECT_EQ(platform->read_record(Record::live_settings), "moved");
    ASSERT_TRUE(platform->write_record(Record::live_settings, "newer"));
    ASSERT_TRUE(install());
    EXPECT_EQ(platform->read_record(Record::live_settings), "newer");
}

}  // namespace
}  // namespace ballast::coordinator
