// The migration of a cluster directory, on the files that earlier releases wrote.
#include "coordinator/state/directory_migration.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/host/restore/restore.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/platform/local/local_platform.hpp"
#include "coordinator/state/backup_file.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/state_files.hpp"
#include "coordinator/store/kept_inventories.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

class DirectoryMigration : public testing::Test {
  protected:
    static std::filesystem::path stored(const std::string& path) {
        return std::filesystem::path(BALLAST_STORED) / path;
    }
    void use(const std::string& fixture) {
        std::filesystem::remove_all(folder_.root);
        std::filesystem::copy(stored(fixture), folder_.root,
                              std::filesystem::copy_options::recursive);
    }
    std::string record() const { return read_file(folder_.root / kDeclarationsRecord).value(); }
    bool has_current_record() const {
        const auto parsed = parse_applied_record(record());
        return parsed && record_text(*parsed) == record();
    }

    test::TemporaryFolder temporary_;
    ClusterFolder folder_{temporary_.path() / "demo"};
};

TEST_F(DirectoryMigration, WritesNothingWhereNothingIsOld) {
    for (const auto* const fixture : {"released", "healing", "maintained", "switched"}) {
        use(fixture);
        test::CrashingCalls no_call(0);
        EXPECT_TRUE(migrate_cluster_directory(folder_, no_call)) << fixture;
        EXPECT_FALSE(no_call.crashed()) << fixture;
    }
}

TEST_F(DirectoryMigration, CompletesAfterACrashAtEachWrite) {
    const auto exported = read_file(stored("switched/export.json")).value();
    for (const auto* const fixture : {"declared", "revoked", "splitting"}) {
        int calls = 0;
        for (bool has_crashed = true; has_crashed; ++calls) {
            SCOPED_TRACE(std::string(fixture) + " " + std::to_string(calls));
            use(fixture);
            const auto before = parse_json(record()).value();
            ASSERT_TRUE(write_file_durably(folder_.root / "before-migration.json", exported));
            test::CrashingCalls crashing(calls);
            has_crashed = !migrate_cluster_directory(folder_, crashing);
            ASSERT_TRUE(migrate_cluster_directory(folder_));
            EXPECT_TRUE(has_current_record());
            const auto after = parse_json(record()).value();
            for (const auto& member : before.getMemberNames()) {
                EXPECT_EQ(after[member], before[member]) << member;
            }
            const coordinator::KeptInventories kept(folder_.coordinator().root / "inventories");
            EXPECT_EQ(kept.read(coordinator::kBeforeMigration), exported);
        }
        EXPECT_GT(calls, 5);
    }
}

TEST_F(DirectoryMigration, DoubtsTheGrantsOfAListThatWasFull) {
    use("revoked");
    auto full = parse_json(record()).value();
    EXPECT_FALSE(parse_applied_record(migrated_record(record()).value()).value().doubts_grants);
    while (full["removed"].size() < 2'000) {
        full["removed"].append("users/u" + std::to_string(full["removed"].size()));
    }
    const auto migrated = parse_applied_record(migrated_record(to_json(full)).value()).value();
    EXPECT_TRUE(migrated.has_dropped);
    EXPECT_TRUE(migrated.doubts_grants);
}

TEST_F(DirectoryMigration, LeavesADamagedRecordToItsReader) {
    for (const auto* const text : {"", "{", "[]", "7"}) {
        EXPECT_EQ(migrated_record(text), std::nullopt) << text;
    }
    EXPECT_FALSE(parse_applied_record(migrated_record(R"({"removed":7})").value()));
}

TEST_F(DirectoryMigration, KeepsDeclarationsWithAUnitCurrent) {
    use("maintained");
    const std::string body = "topics:\n  - {name: orders, config: {retention.ms: 7d}}\n";
    auto earlier = parse_applied_record(record()).value();
    earlier.digest = sha256_hex(body);
    ASSERT_TRUE(write_file_durably(folder_.root / kDeclarationsRecord, record_text(earlier)));
    ASSERT_TRUE(write_file_durably(folder_.root / kDeclarationsFile,
                                   std::string(kRecordedDeclarations) + "\n" + body));
    const AdminCluster cluster{.folder = folder_};
    const auto store = open_declarations(cluster, StoreUse::changes).value();
    const auto state = DeclaredState::load(*store).value();
    EXPECT_TRUE(state.is_current());
    EXPECT_EQ(state.record.gap, "");
    EXPECT_NE(state.record.digest, earlier.digest);
}

TEST_F(DirectoryMigration, RunsWhenACoordinatorOpensTheDirectory) {
    use("splitting");
    ASSERT_FALSE(has_current_record());
    ASSERT_TRUE(
        coordinator::make_local_platform(folder_.coordinator().root, nullptr)->open_journal());
    EXPECT_TRUE(has_current_record());
}

TEST_F(DirectoryMigration, RunsInARestoreWhichCompletesAfterACrashAtItsEnd) {
    const auto backup =
        decode_backup(read_file(stored("splitting/demo.backup")).value(), "backup of 0.2.0")
            .value();
    ASSERT_TRUE(migrated_record(backup.files.at(kDeclarationsRecord)));
    // The restore writes the record first, and the migration writes it again.
    struct CrashAfterRecord final : FileCalls {
        int renames = 0;
        int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
            errno = EIO;
            return to.filename() == "applied-declarations.json" && ++renames == 2
                       ? -1
                       : FileCalls::rename(from, to);
        }
    } crashing;
    EXPECT_FALSE(restore_backup(backup, folder_, {}, crashing));
    EXPECT_FALSE(has_current_record());
    ASSERT_TRUE(restore_backup(backup, folder_, {}));
    EXPECT_TRUE(has_current_record());
}

TEST(JournalMigration, GivesAnEarlierReassignmentItsSubject) {
    coordinator::Operation operation;
    operation.reason = "topic orders is declared with 3 replicas";
    const auto subject_if_by = [&](const char* by) {
        operation.by = by;
        return coordinator::read_operation(to_json(to_json_value(operation))).value().subject;
    };
    EXPECT_EQ(subject_if_by(coordinator::kByDeclarations), "replicas orders 3");
    EXPECT_EQ(subject_if_by("alice"), "");
}

}  // namespace
}  // namespace ballast
