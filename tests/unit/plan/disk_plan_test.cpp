#include "coordinator/plan/placement/disk_plan.hpp"

#include <gmock/gmock.h>

#include "tests/unit/plan/clusters.hpp"
#include "tests/unit/plan/directories.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class DiskPlan : public ::testing::Test {
  protected:
    std::map<std::int32_t, DiskUse> told{{0, {.directories = directories_with({{200, 200}})}},
                                         {1, {.directories = directories_with({{300, 300}, {}})}}};

    RebalancePlan plan(const std::string& empty = {}) const {
        return plan_rebalance(cluster_of(2, 1, {}), told, {.disks = true, .empty = empty});
    }
    kafka::LogDir& directory(std::size_t place) { return told[1].directories.directories[place]; }
};

TEST_F(DiskPlan, NamesTheBrokersWhoseReplicasMove) {
    const auto planned = plan();
    EXPECT_THAT(planned.refused, IsEmpty());
    EXPECT_THAT(planned.disk_moves, ElementsAre(DiskMove{"t", 0, "/disk0", "/disk1", 300, 1}));
    EXPECT_THAT(planned.nodes, ElementsAre("kafka-1"));
    EXPECT_EQ(planned.bytes, 300);
}

TEST_F(DiskPlan, EmptiesADirectoryThatOneBrokerAloneHas) {
    directory(0).path = "/mnt/old";
    const auto planned = plan("/mnt/old");
    EXPECT_THAT(planned.refused, IsEmpty());
    EXPECT_EQ(planned.disk_moves.size(), 2U);
    EXPECT_THAT(planned.held.names, ElementsAre("t-0", "t-1"));
}

TEST_F(DiskPlan, RefusesToLeaveAReplicaOnADiskThatGoes) {
    directory(0).path = "/mnt/old";
    directory(1).usable_bytes = kVolume / 10 + 400;
    const auto planned = plan("old");
    ASSERT_THAT(codes(planned.refused), ElementsAre("NO_PLACE"));
    EXPECT_THAT(planned.refused[0].partitions.names, ElementsAre("t-1"));
}

TEST_F(DiskPlan, SaysWhyNot) {
    ASSERT_THAT(codes(plan("disk7").refused), ElementsAre("NO_SUCH_DIRECTORY"));
    EXPECT_THAT(plan("disk7").refused[0].message, HasSubstr("/disk0"));
    directory(1).error = 56;
    EXPECT_THAT(codes(plan("disk1").refused), ElementsAre("LOG_DIR_OFFLINE"));
    directory(0).topics[0].partitions[0].future = true;
    EXPECT_THAT(codes(plan().refused), ElementsAre("REASSIGNING"));
    told.erase(1);
    EXPECT_THAT(codes(plan().refused), ElementsAre("BROKER_DOWN"));
}

}  // namespace
}  // namespace ballast::coordinator::test
