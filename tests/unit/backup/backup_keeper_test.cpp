#include "coordinator/upkeep/backup_keeper.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <future>

#include "coordinator/state/ca_export.hpp"
#include "coordinator/state/foreign_directory.hpp"
#include "coordinator/state/owned_files.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

class KeptBackups : public testing::Test {
  protected:
    ballast::test::TemporaryFolder root_;
    ballast::test::TemporaryFolder backups_;
    ClusterFolder folder_{root_.path()};
    BackupKeeper keeper_{folder_, "demo"};
    WallTime now_ = parse_rfc3339("2026-01-31T09:00:00Z").value();

    void SetUp() override {
        schedule(backups_.path());
        ASSERT_TRUE(backs_up_after(0s));
    }

    void store(const std::string& path, const std::string& content) const {
        ASSERT_TRUE(store_private_file(folder_.root / path, content));
    }

    void schedule(const std::string& directory) const {
        store(kBackupScheduleFile, fmt::format(R"({{"directory":"{}","keep":5}})", directory));
    }

    bool backs_up_after(std::chrono::seconds time) {
        now_ += time;
        const bool is_due = keeper_.review(now_).value();
        EXPECT_TRUE(!is_due || keeper_.write("", now_));
        return is_due;
    }
};

TEST_F(KeptBackups, FollowChangesAndTheSchedule) {
    for (const auto* path : {"pki/ca.key", "pki/replication.password", "pki/tokens.json",
                             "users/a/password", "hosts/d.json", "nodes.json", "cluster.yaml"}) {
        store(path, "new");
        EXPECT_TRUE(backs_up_after(5s)) << path;
        EXPECT_FALSE(backs_up_after(5s)) << path;
    }
    store("coordinator/inventories/roll-1.json", "{}");
    keeper_ = BackupKeeper(folder_, "demo");
    EXPECT_FALSE(backs_up_after(23h));
    EXPECT_TRUE(backs_up_after(1h));
}

TEST_F(KeptBackups, AreMissedOnHostsUntilTheCurrentCaIsExported) {
    const auto is_missed = [&] { return keeper_.review(now_) && keeper_.lacks_backup(); };
    store("pki/ca.key", "key");
    store("pki/ca.crt", "first");
    std::filesystem::remove(folder_.root / kBackupScheduleFile);
    EXPECT_FALSE(is_missed()) << "the cluster is on one host";
    store(file_name::kMachine, "{}");
    EXPECT_TRUE(is_missed());
    ASSERT_TRUE(record_ca_export(folder_));
    EXPECT_FALSE(is_missed());
    store("pki/ca.crt", "rotated");
    EXPECT_TRUE(is_missed());
    schedule(backups_.path());
    EXPECT_FALSE(is_missed());
    std::filesystem::remove(folder_.root / kBackupScheduleFile);
    std::filesystem::remove(folder_.ca_key());
    EXPECT_FALSE(is_missed()) << "the admin host has the key";
}

TEST_F(KeptBackups, GoOnUnencryptedButBeginSoOnlyWithTheFlag) {
    EXPECT_TRUE(keeper_.is_unencrypted());
    const auto present = read_backup_schedule(folder_).value();
    const BackupSchedule encrypted{.directory = present.directory, .passphrase = "correct horse"};
    const BackupSchedule elsewhere{.directory = "/mnt/other"};
    EXPECT_TRUE(
        check_schedule_encrypts({.directory = present.directory / "", .keep = 9}, present, false));
    EXPECT_TRUE(check_schedule_encrypts(encrypted, present, false));
    EXPECT_TRUE(check_schedule_encrypts({}, encrypted, false));
    EXPECT_FALSE(check_schedule_encrypts(encrypted, present, true));
    for (const auto& before : {BackupSchedule{}, encrypted, elsewhere}) {
        EXPECT_FALSE(check_schedule_encrypts(present, before, false));
        EXPECT_TRUE(check_schedule_encrypts(present, before, true));
    }
}

TEST_F(KeptBackups, AreReplacedIfDamagedDeletedOrNotRecorded) {
    ASSERT_TRUE(write_file_durably(read_written_backup(folder_).file, "damaged"));
    EXPECT_TRUE(backs_up_after(5min));
    std::filesystem::remove(read_written_backup(folder_).file);
    EXPECT_TRUE(backs_up_after(5s));
    store("coordinator/run/last-backup.json", "[1]");
    EXPECT_TRUE(backs_up_after(5s));
    EXPECT_FALSE(backs_up_after(5min));
}

TEST_F(KeptBackups, KeepTheirHistoryThroughABurstOfChanges) {
    const auto first = now_;
    ASSERT_TRUE(backs_up_after(24h));
    ASSERT_TRUE(backs_up_after(24h));
    for (int change = 0; change < 10; ++change) {
        store("users/a/password", std::to_string(change));
        ASSERT_TRUE(backs_up_after(5s));
    }
    using testing::Key;
    EXPECT_THAT(scheduled_backups({.directory = backups_.path()}, "demo").value(),
                testing::ElementsAre(Key(first), Key(first + 24h), Key(first + 48h), Key(now_ - 5s),
                                     Key(now_)));
}

TEST_F(KeptBackups, AreReportedAfterAMinuteWithoutAUsableOne) {
    now_ += 24h;
    EXPECT_EQ(keeper_.review(now_), true);
    EXPECT_EQ(keeper_.lasting_defect(now_), "");
    now_ += 1min;
    EXPECT_EQ(keeper_.review(now_), true);
    EXPECT_THAT(keeper_.lasting_defect(now_), HasSubstr("is from 2026-01-31"));
    std::filesystem::remove_all(backups_.path());
    EXPECT_FALSE(keeper_.review(now_));
    EXPECT_THAT(keeper_.lasting_defect(now_), HasSubstr("cannot read"));
    schedule("");
    EXPECT_FALSE(backs_up_after(5s));
    EXPECT_EQ(keeper_.lasting_defect(now_), "");
}

TEST_F(KeptBackups, GiveUpOnADirectoryThatHangsAndCanMoveToAnother) {
    std::promise<void> mounted_again;
    EXPECT_FALSE(run_in_directory(backups_.path() / "", 1ms,
                                  [until = mounted_again.get_future().share()] { until.wait(); }));
    EXPECT_FALSE(check_backup_directory(backups_.path(), folder_));
    EXPECT_FALSE(keeper_.review(now_));
    EXPECT_THAT(keeper_.lasting_defect(now_ + 1min), HasSubstr("does not respond"));
    const ballast::test::TemporaryFolder other;
    schedule(other.path());
    EXPECT_TRUE(backs_up_after(5s));

    mounted_again.set_value();
    const auto end = SystemClock().steady() + 10s;
    while (!check_backup_directory(backups_.path(), folder_)) {
        ASSERT_LT(SystemClock().steady(), end);
    }
}

}  // namespace
}  // namespace ballast::coordinator
