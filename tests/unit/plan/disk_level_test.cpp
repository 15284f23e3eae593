#include "coordinator/plan/placement/disk_level.hpp"

#include <gmock/gmock.h>

#include "tests/unit/plan/directories.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

TEST(DiskLevel, GivesANewDirectoryItsPart) {
    EXPECT_THAT(level_disks(directories_with({{400, 300, 200, 100}, {}})),
                ElementsAre(DiskMove{"t", 0, "/disk0", "/disk1", 400},
                            DiskMove{"t", 3, "/disk0", "/disk1", 100}));
    EXPECT_THAT(level_disks(directories_with({{400, 100}, {300, 200}})), IsEmpty());
    EXPECT_THAT(level_disks(directories_with({{400, 300, 200, 100}})), IsEmpty())
        << "there is but one";
    EXPECT_THAT(level_disks(directories_with({{1000}, {}})), IsEmpty())
        << "it would only change places";
}

// Partitions of one size: whether the last one goes must not hang on bytes that others have
// written.
TEST(DiskLevel, MovesTheSameWhereAFewBytesDiffer) {
    for (const std::int64_t others : {0, 3, 9}) {
        EXPECT_THAT(level_disks(directories_with({{1000, 1000, 1000, 1000}, {1000, 1000, others}})),
                    ElementsAre(DiskMove{"t", 0, "/disk0", "/disk1", 1000}))
            << others;
        EXPECT_THAT(level_disks(directories_with({{1000, 1000, 1000, others}, {1000, 1000}})),
                    IsEmpty())
            << others;
    }
}

TEST(DiskLevel, MovesNothingIntoACordonedDirectory) {
    auto disks = directories_with({{400, 300, 200, 100}, {}});
    disks.directories[1].is_cordoned = true;
    EXPECT_THAT(level_disks(disks), IsEmpty());
}

TEST(DiskLevel, CountsTheSizeOfVolumes) {
    auto three = directories_with({{100, 100, 100, 100, 100, 100}, {}, {}});
    three.directories[1].total_bytes = 2 * kVolume;
    three.directories[2].error = 56;  // offline
    const auto moves = level_disks(three);
    ASSERT_EQ(moves.size(), 4U);
    EXPECT_EQ(moves.front().to, "/disk1");
    EXPECT_THAT(level_disks(directories_with({{400, 300, 200, 100}, {}}, kVolume / 10 + 150)),
                ElementsAre(DiskMove{"t", 3, "/disk0", "/disk1", 100}))
        << "a tenth stays free";
}

TEST(DiskLevel, EmptiesADirectoryThatLeaves) {
    EXPECT_THAT(level_disks(directories_with({{400, 0}, {300}, {100}}), "disk0"),
                ElementsAre(DiskMove{"t", 0, "/disk0", "/disk2", 400},
                            DiskMove{"t", 3, "/disk2", "/disk1", 100},
                            DiskMove{"t", 1, "/disk0", "/disk1", 0}));
    EXPECT_THAT(level_disks(directories_with({{400, 0}}), "/disk0"), IsEmpty())
        << "there is no other";
}

TEST(DiskLevel, EmptiesIntoAFullerDirectoryWhereOnlyThatHasRoom) {
    auto three = directories_with({{400}, {}, {10}});
    three.directories[1].usable_bytes = kVolume / 10;
    EXPECT_THAT(level_disks(three, "disk0"),
                ElementsAre(DiskMove{"t", 0, "/disk0", "/disk2", 400}));
}

TEST(DiskLevel, LeavesExcludedTopicsWhereTheyAre) {
    EXPECT_THAT(level_disks(directories_with({{400, 300, 200, 100}, {}}), "", {"t"}), IsEmpty());
}

TEST(DiskLevel, KnowsDirectoriesByPathOrName) {
    const auto two = directories_with({{}, {}});
    EXPECT_NE(find_directory(two, "/disk1"), nullptr);
    EXPECT_NE(find_directory(two, "disk1"), nullptr);
    EXPECT_NE(find_directory(two, "/disk1/"), nullptr);
    EXPECT_EQ(find_directory(two, "disk"), nullptr);
    EXPECT_EQ(find_directory(two, ""), nullptr);
}

TEST(DiskLevel, WaitsForWhatIsOnItsWay) {
    auto two = directories_with({{400, 300}, {}});
    EXPECT_FALSE(is_copying(two));
    two.directories[1].topics.front().partitions.push_back(
        {.index = 0, .bytes = 100, .future = true});
    EXPECT_TRUE(is_copying(two));
}

}  // namespace
}  // namespace ballast::coordinator::test
