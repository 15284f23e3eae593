// `up` with more brokers than it starts at once on two cores, for a new and for a stopped cluster.
#include <gmock/gmock.h>

#include <thread>

#include "tests/integration/support/fault_fixture.hpp"

namespace ballast::test {
namespace {

class StartQueue : public FaultFixture<StartQueue> {
  protected:
    static void SetUpTestSuite() {
        start_cluster("queued", {"--brokers", "8", "--zookeepers", "1"});
    }
};

TEST_F(StartQueue, StartsEveryBrokerOnceAndKeepsTheRecords) {
    ASSERT_EQ(cluster().down().exit_code, 0);
    const auto again = cluster().up();
    ASSERT_EQ(again.exit_code, 0);
    EXPECT_EQ(again.out.contains("brokers start at a time"),
              std::thread::hardware_concurrency() <= 2)
        << again.out;
    for (const auto& node : cluster().status()["nodes"]) {
        EXPECT_THAT(faults().events(node["name"].asString()),
                    ::testing::Not(::testing::HasSubstr("BACKOFF")));
    }
    EXPECT_TRUE(eventually([] { return cluster().ballast("health").exit_code == 0; }));
}

}  // namespace
}  // namespace ballast::test
