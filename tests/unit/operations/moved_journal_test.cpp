#include "coordinator/operations/journal/moved_journal.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "tests/unit/operations/memory_journal.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;

Operation numbered(std::uint64_t number, const std::string& message = {}) {
    Operation operation;
    operation.number = number;
    operation.id = "roll-" + std::to_string(number);
    operation.message = message;
    return operation;
}

// Takes so many writes; then its process is killed.
class DyingJournal final : public OperationJournal {
  public:
    DyingJournal(test::MemoryJournal& kept, int writes) : kept_(kept), left_(writes) {}

    Result<KeptOperations> load() override { return kept_.load(); }
    Result<void> save(const Operation& operation) override {
        return left_-- > 0 ? kept_.save(operation) : fail(ErrorKind::io, "killed");
    }
    Result<void> save_epoch(std::uint64_t epoch) override {
        return left_-- > 0 ? kept_.save_epoch(epoch) : fail(ErrorKind::io, "killed");
    }

  private:
    test::MemoryJournal& kept_;
    int left_;
};

const KeptOperations kMoved{.epoch = 7, .operations = {numbered(1), numbered(2, "paused")}};

TEST(MovedJournal, SaysAllThatWasKept) {
    const auto read = read_kept_operations(to_json(to_json_value(kMoved)));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->epoch, 7U);
    EXPECT_THAT(read->operations, ElementsAre(kMoved.operations[0], kMoved.operations[1]));
    EXPECT_FALSE(read_kept_operations("{}"));
}

TEST(MovedJournal, IsWholeAfterACrashAtAnyStep) {
    for (int writes = 0; writes < 3; ++writes) {
        test::MemoryJournal journal;
        DyingJournal dying(journal, writes);
        ASSERT_FALSE(take_over(dying, *journal.load(), kMoved));
        ASSERT_TRUE(take_over(journal, *journal.load(), kMoved));
        EXPECT_EQ(journal.epoch, 7U);
        EXPECT_EQ(journal.load()->operations, kMoved.operations) << writes;
    }
}

TEST(MovedJournal, TakesNoPlaceOfANewerOne) {
    test::MemoryJournal journal;
    journal.epoch = 8;
    ASSERT_TRUE(journal.save(numbered(2, "done")));
    ASSERT_TRUE(take_over(journal, *journal.load(), kMoved));
    EXPECT_EQ(journal.find(2).message, "done");
    journal.epoch = 6;
    ASSERT_TRUE(take_over(journal, *journal.load(), kMoved));
    EXPECT_EQ(journal.find(2).message, "paused");
}

}  // namespace
}  // namespace ballast::coordinator
