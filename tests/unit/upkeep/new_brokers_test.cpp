// When declared topics wait for a broker.
#include "coordinator/upkeep/new_brokers.hpp"

#include <gmock/gmock.h>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

TEST(NewBrokers, AnUnregisteredBrokerIsAwaitedForTwoMinutes) {
    auto view = cluster_of(4, 3, {});
    EXPECT_THAT(awaited_new_brokers(view, {}), IsEmpty());
    take_down(view, "kafka-0");
    EXPECT_THAT(awaited_new_brokers(view, std::chrono::seconds{119}), ElementsAre("kafka-0"));
    EXPECT_THAT(awaited_new_brokers(view, std::chrono::seconds{120}), IsEmpty());
}

TEST(NewBrokers, AFailedBrokerWithReplicasIsNotAwaited) {
    auto view = cluster_of(4, 3, {{"orders", 1, {{{3, 0}, {0}}}}});
    take_down(view, "kafka-3");
    EXPECT_THAT(awaited_new_brokers(view, {}), IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator::test
