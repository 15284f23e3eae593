#include "coordinator/store/sqlite_journal.hpp"

#include <gmock/gmock.h>

#include <filesystem>

#include "common/base/files.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;

class SqliteJournal : public ::testing::Test {
  public:
    ~SqliteJournal() override { std::filesystem::remove_all(folder_); }

  protected:
    SqliteJournal() {
        std::string pattern = "/tmp/ballast-journal-XXXXXX";
        folder_ = ::mkdtemp(pattern.data());
        file = folder_ / "operations.db";
    }
    static Operation numbered(std::uint64_t number) {
        Operation operation;
        operation.number = number;
        operation.state = OperationState::done;
        operation.id = "roll-" + std::to_string(number);
        return operation;
    }
    std::filesystem::path file;

  private:
    std::filesystem::path folder_;
};

TEST_F(SqliteJournal, KeepsWhatItWasToldOverItsEnd) {
    auto operation = numbered(1);
    {
        const auto journal = open_journal(file);
        ASSERT_TRUE(journal) << journal.error().message;
        EXPECT_EQ((*journal)->load()->epoch, 0U);
        ASSERT_TRUE((*journal)->save(operation));
        operation.message = "newer";
        ASSERT_TRUE((*journal)->save(operation));
        ASSERT_TRUE((*journal)->save(numbered(2)));
        ASSERT_TRUE((*journal)->save_epoch(5));
    }
    const auto journal = open_journal(file);
    ASSERT_TRUE(journal) << journal.error().message;
    const auto kept = (*journal)->load();
    ASSERT_TRUE(kept) << kept.error().message;
    EXPECT_EQ(kept->epoch, 5U);
    ASSERT_EQ(kept->operations.size(), 2U);
    EXPECT_EQ(kept->operations.front(), operation);
}

// An apply stores a copy of the cluster configuration for each of its steps.
TEST_F(SqliteJournal, ReadsARowOfAnySizeThatItWrote) {
    auto operation = numbered(1);
    operation.message = std::string(std::size_t{5} << 20U, 'x');
    ASSERT_TRUE(open_journal(file).value()->save(operation));
    const auto kept = open_journal(file).value()->load();
    ASSERT_TRUE(kept) << kept.error().message;
    EXPECT_TRUE(kept->operations == std::vector{operation});
}

TEST_F(SqliteJournal, NeverForgetsAnUnfinishedOperation) {
    ASSERT_TRUE(open_journal(file).value()->save({.number = 1, .state = OperationState::paused}));
    const auto journal = open_journal(file).value();
    ASSERT_TRUE(journal->load() && journal->save(numbered(2)) && journal->save(numbered(500)));
    EXPECT_THAT(journal->load()->operations,
                ::testing::ElementsAre(::testing::Field(&Operation::number, 1), numbered(500)));
}

TEST_F(SqliteJournal, MayLieBehindASymbolicLink) {
    const auto link = file.parent_path() / "link";
    std::filesystem::create_directory_symlink(file.parent_path(), link);
    const auto journal = open_journal(link / "operations.db");
    EXPECT_TRUE(journal) << journal.error().message;
}

TEST_F(SqliteJournal, BelongsToOneCoordinator) {
    const auto first = open_journal(file);
    ASSERT_TRUE(first) << first.error().message;
    const auto second = open_journal(file);
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, "JOURNAL_IN_USE");
}

TEST_F(SqliteJournal, SaysThatItIsDamaged) {
    ASSERT_TRUE(write_file_durably(file, std::string(8192, 'x')));
    const auto journal = open_journal(file);
    ASSERT_FALSE(journal);
    EXPECT_EQ(journal.error().code, "JOURNAL_DAMAGED");
    EXPECT_THAT(journal.error().message, HasSubstr(file.string()));
}

// Its list of free pages is read by nobody who only reads operations.
TEST_F(SqliteJournal, SaysThatItIsDamagedWhereOnlyAWriteWouldMeetIt) {
    ASSERT_TRUE(open_journal(file));
    auto bytes = *read_file(file);
    bytes.replace(32, 8, std::string("\0\0\0\2\0\0\0\1", 8));  // page 2, which a table has
    ASSERT_TRUE(write_file_durably(file, bytes));
    const auto journal = open_journal(file);
    ASSERT_FALSE(journal);
    EXPECT_EQ(journal.error().code, "JOURNAL_DAMAGED");
}

// Else no coordinator would start on a full disk.
TEST_F(SqliteJournal, WritesNothingWhenItIsOpenedAgain) {
    ASSERT_TRUE(open_journal(file));
    const auto bytes = *read_file(file);
    {
        const auto journal = open_journal(file);
        ASSERT_TRUE(journal) << journal.error().message;
        const auto wal = file.string() + "-wal";
        EXPECT_TRUE(!std::filesystem::exists(wal) || std::filesystem::file_size(wal) == 0);
    }
    EXPECT_EQ(*read_file(file), bytes);
}

TEST_F(SqliteJournal, ForgetsWhatTheBookForgets) {
    const auto journal = open_journal(file);
    ASSERT_TRUE(journal) << journal.error().message;
    for (std::uint64_t number = 1; number <= OperationBook::kMost + 3; ++number) {
        ASSERT_TRUE((*journal)->save(numbered(number)));
    }
    const auto kept = (*journal)->load();
    ASSERT_TRUE(kept);
    EXPECT_EQ(kept->operations.size(), OperationBook::kMost);
    EXPECT_EQ(kept->operations.front().number, 4U);
}

}  // namespace
}  // namespace ballast::coordinator::test
