// When the copy pauses for the target's disks, and when it resumes.
#include "coordinator/mirror/disk_watch.hpp"

#include <gmock/gmock.h>

#include "coordinator/mirror/mirror_report.hpp"

namespace ballast::mirror {
namespace {

TargetDisks disks_with(std::int64_t free_percent) {
    return {.told = {{0, "/roomy", 1000, 900}, {1, "/data", 1000, 10 * free_percent}}};
}

// Returns a 'p' for each reading after which the copy pauses.
std::string pauses_at(const std::vector<std::int64_t>& free_percents) {
    DiskWatch watch;
    std::string pauses;
    for (const auto percent : free_percents) {
        watch.update(disks_with(percent));
        pauses += watch.pauses() ? 'p' : '-';
    }
    return pauses;
}

TEST(DiskWatch, PausesBelowTheReserveAndResumesAboveIt) {
    EXPECT_EQ(pauses_at({11, 10, 9, 10, 11, 12, 11}), "--ppp--");
    EXPECT_EQ(pauses_at({0}), "p");
}

TEST(DiskWatch, PausesEarlierIfTheDiskFillsFast) {
    EXPECT_EQ(pauses_at({90, 70, 50, 48}), "--p-");
}

TEST(DiskWatch, RemembersAFullDiskUntilItsBrokerHoldsNoCopy) {
    DiskWatch watch;
    watch.update(disks_with(5));
    TargetDisks others{.told = {disks_with(5).told.front()}, .silent = {1}};
    watch.update(others);
    std::vector<Problem> problems{{kMirrorPaused, "earlier"}};
    watch.report(problems);
    ASSERT_EQ(problems.size(), 1U);
    EXPECT_THAT(problems.front().message, testing::EndsWith(": /data of broker 1 (5 % free)"));
    others.silent.clear();
    watch.update(others);
    watch.report(problems);
    EXPECT_FALSE(watch.pauses());
    EXPECT_TRUE(problems.empty());
}

TEST(DiskWatch, ReportsThatItSeesNothingAndLetsTheCopyGoOn) {
    DiskWatch watch;
    watch.update({.silent = {0, 1}});
    std::vector<Problem> problems;
    watch.report(problems);
    EXPECT_FALSE(watch.pauses());
    EXPECT_EQ(problems.at(0).code, kSpaceUnknown);
}

}  // namespace
}  // namespace ballast::mirror
