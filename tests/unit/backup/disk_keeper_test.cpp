#include "coordinator/upkeep/disk_keeper.hpp"

#include <gmock/gmock.h>

namespace ballast::coordinator {
namespace {

TEST(OwnDisk, IsAWarningIfItCannotTakeTheJournal) {
    using ::testing::HasSubstr;
    struct statvfs disk{};
    EXPECT_TRUE(own_disk_notices("/d", disk).empty()) << "it reports no sizes";
    disk.f_frsize = 4096;
    disk.f_blocks = disk.f_bavail = 10'000;
    EXPECT_TRUE(own_disk_notices("/d", disk).empty());
    disk.f_files = 1000;
    EXPECT_THAT(own_disk_notices("/d", disk).at(0).message, HasSubstr("at /d has 0 free inodes"));
    disk.f_bavail = 1;
    EXPECT_THAT(own_disk_notices("/d", disk).at(0).message, HasSubstr("has 4 KiB free"));
    disk.f_flag = ST_RDONLY;
    EXPECT_THAT(own_disk_notices("/d", disk).at(0).message, HasSubstr("is read-only"));
    EXPECT_TRUE(own_disk_notices("/d", disk).at(0).degrades);
}

}  // namespace
}  // namespace ballast::coordinator
