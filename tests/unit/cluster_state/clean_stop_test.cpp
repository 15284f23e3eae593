#include "coordinator/host/client/clean_stop.hpp"

#include <gtest/gtest.h>

#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

class CleanStop : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    ClusterFolder folder_{root_.path()};
    WallTime now_ = *parse_rfc3339("2026-01-31T09:00:00Z");

    // As an agent does when it begins, and when it ends.
    void write_journal(std::chrono::seconds after) const {
        const auto journal = folder_.node("kafka-0").journal();
        std::filesystem::create_directories(journal.parent_path());
        ASSERT_TRUE(write_file_durably(journal, "{}"));
        std::filesystem::last_write_time(
            journal, std::filesystem::last_write_time(folder_.clean_stop()) + after);
    }
};

TEST_F(CleanStop, IsKnownUntilTheNextStart) {
    EXPECT_EQ(clean_stop_of(folder_), "");
    ASSERT_TRUE(keep_clean_stop(folder_, now_));
    EXPECT_EQ(clean_stop_of(folder_), "2026-01-31T09:00:00Z");
    write_journal(std::chrono::seconds{-1});
    EXPECT_EQ(clean_stop_of(folder_), "2026-01-31T09:00:00Z");
    ASSERT_TRUE(forget_clean_stop(folder_));
    EXPECT_EQ(clean_stop_of(folder_), "");
    EXPECT_TRUE(forget_clean_stop(folder_)) << "nothing to forget is no error";
}

TEST_F(CleanStop, IsVoidOnceSomebodyElseStartedANode) {
    ASSERT_TRUE(keep_clean_stop(folder_, now_));
    write_journal(std::chrono::seconds{1});
    EXPECT_EQ(clean_stop_of(folder_), "");
}

TEST_F(CleanStop, IsNotGuessedFromADamagedFile) {
    std::filesystem::create_directories(folder_.coordinator().root);
    for (const auto* text : {"", "{", "{}", R"({"since": 5})", R"({"since": "yesterday"})"}) {
        ASSERT_TRUE(write_file_durably(folder_.clean_stop(), text));
        EXPECT_EQ(clean_stop_of(folder_), "") << text;
    }
}

}  // namespace
}  // namespace ballast
