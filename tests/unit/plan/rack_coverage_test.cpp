#include "coordinator/plan/placement/rack_coverage.hpp"

#include <gmock/gmock.h>

#include "common/document/members.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

document::Document in_three_racks(int brokers, const std::vector<std::string>& removed = {}) {
    document::Document document;
    document.kafka.racks = {"a", "b", "c"};
    document.kafka.replicas = brokers + static_cast<int>(removed.size());
    return with_replicas(document, Role::kafka, brokers, removed);
}

TEST(RackCoverage, WarnsOnlyWhenARackLosesItsLastBroker) {
    const auto view = cluster_of(4, 1, {}, {"a", "b", "c"});
    EXPECT_EQ(emptied_racks_warning(in_three_racks(4), view, {"kafka-3"}), "");
    EXPECT_THAT(emptied_racks_warning(in_three_racks(4), view, {"kafka-1"}),
                ::testing::HasSubstr("no broker in rack b"));
    EXPECT_THAT(emptied_racks_warning(in_three_racks(4), view, {"kafka-1", "kafka-2"}),
                ::testing::HasSubstr("every partition offline"));
    document::Document without_racks;
    EXPECT_EQ(emptied_racks_warning(without_racks, cluster_of(3, 1, {}), {"kafka-1"}), "");
}

TEST(RackCoverage, AnEmptyRackDegradesTheClusterIfBrokersShareAnother) {
    const auto view = cluster_of(4, 1, {}, {"a", "b", "c"});
    EXPECT_FALSE(empty_racks_notice(in_three_racks(4), view));
    EXPECT_TRUE(empty_racks_notice(in_three_racks(3, {"kafka-1"}), view).value().degrades);
    EXPECT_FALSE(empty_racks_notice(in_three_racks(2), view).value().degrades);
}

TEST(RackCoverage, ANewBrokerGetsAnIdInTheRackThatNeedsIt) {
    EXPECT_THAT(brokers_to_add(in_three_racks(4), 6), ::testing::IsEmpty());
    EXPECT_THAT(brokers_to_add(in_three_racks(3, {"kafka-2"}), 4),
                ::testing::ElementsAre("kafka-5"));
    EXPECT_THAT(brokers_to_add(in_three_racks(3, {"kafka-1"}), 5),
                ::testing::ElementsAre("kafka-4", "kafka-5"));
}

}  // namespace
}  // namespace ballast::coordinator::test
