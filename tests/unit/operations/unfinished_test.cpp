// Journals of a roll in which the fifth of six nodes has just been told to restart, each written by
// the operations of the commit that it is named for: every later coordinator goes on with them.
#include <filesystem>

#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;

class Unfinished : public Roll, public ::testing::WithParamInterface<const char*> {
  protected:
    Unfinished() {
        cluster = {3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}, {{1, 2, 0}, {1, 2, 0}}}}}};
        std::string pattern = "/tmp/ballast-journal-XXXXXX";
        folder_ = ::mkdtemp(pattern.data());
        std::filesystem::copy_file(
            std::filesystem::path(BALLAST_UNFINISHED) / (std::string(GetParam()) + ".db"),
            folder_ / "operations.db");
        for (const char* node : {"zookeeper-1", "zookeeper-2", "zookeeper-3", "kafka-1"}) {
            cluster.nodes.at(node).life = 2;
        }
    }
    ~Unfinished() override { std::filesystem::remove_all(folder_); }

    void open() {
        auto journal = open_journal(folder_ / "operations.db");
        ASSERT_TRUE(journal) << journal.error().message;
        auto kept = (*journal)->load();
        ASSERT_TRUE(kept) << kept.error().message;
        epoch = kept->epoch + 1;
        book = OperationBook(std::move(kept->operations));
        ASSERT_NE(book.worker(), nullptr);
        EXPECT_EQ(book.worker()->work.kind, OperationKind::roll);
        EXPECT_EQ(book.worker()->reason, "new kernel");
    }

  private:
    std::filesystem::path folder_;
};

TEST_P(Unfinished, GoesOnWhereTheOrderGotLost) {
    open();
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-2", "kafka-0"));
}

TEST_P(Unfinished, GoesOnWhereTheOrderWasObeyed) {
    cluster.nodes.at("kafka-2").life = 2;
    open();
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-0"));
}

INSTANTIATE_TEST_SUITE_P(Of, Unfinished, ::testing::Values("2568040", "a0e15dd"),
                         [](const auto& commit) { return std::string("Commit") + commit.param; });

}  // namespace
}  // namespace ballast::coordinator::test
