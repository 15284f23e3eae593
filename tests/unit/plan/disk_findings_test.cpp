#include "coordinator/plan/health/disk_findings.hpp"

#include <gmock/gmock.h>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class DiskFindings : public ::testing::Test {
  protected:
    ClusterView view_ = cluster_of(3, 1, {});

    void fill(std::size_t node, int percent, std::optional<std::chrono::hours> left = {}) {
        view_.nodes[node].disk_total_bytes = 1000;
        view_.nodes[node].disk_free_bytes = 1000 - 10 * percent;
        view_.nodes[node].disk_left = left;
    }
};

TEST_F(DiskFindings, TellOnWhichDayOneIsFull) {
    using std::chrono::hours;
    view_.wall = std::chrono::sys_days(std::chrono::year(2026) / 12 / 22);
    EXPECT_THAT(find_disk_troubles(view_), IsEmpty()) << "nothing is known";
    fill(0, 60, hours{24 * 8});
    fill(1, 70, hours{50});
    fill(2, 70, hours{10});
    const auto found = find_disk_troubles(view_);
    ASSERT_THAT(codes(found), ElementsAre("DISK_FILLS", "DISK_FILLS"));
    EXPECT_THAT(found[0].message, HasSubstr("kafka-1 will be full on Thu, 24 Dec"));
    EXPECT_EQ(found[0].severity, Severity::info);
    EXPECT_EQ(found[1].severity, Severity::warning);
    EXPECT_THAT(found[1].next_step, HasSubstr("ballast scale"));
}

TEST_F(DiskFindings, TellWhenOthersHaveRoom) {
    fill(0, 90, std::chrono::hours{50});
    fill(1, 30);
    const auto found = find_disk_troubles(view_);
    ASSERT_THAT(codes(found), ElementsAre("DISKS_UNEVEN", "DISK_FILLS"));
    EXPECT_THAT(found[0].message,
                HasSubstr("kafka-0 is 90% full, while the disk of kafka-1 is 30% full"));
    EXPECT_THAT(found[1].next_step, HasSubstr("ballast rebalance"));
    view_.nodes[1].heard.reset();
    EXPECT_THAT(codes(find_disk_troubles(view_)), ElementsAre("DISK_FILLS"));
}

}  // namespace
}  // namespace ballast::coordinator::test
