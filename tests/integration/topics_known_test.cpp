// "Ready" means that clients get their topics. One broker is its own controller, which needs
// seconds after a start before it tells anybody of a topic.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <memory>

#include "tests/integration/support/znodes.hpp"

namespace ballast::test {
namespace {

class TopicsKnown : public ::testing::Test {
  protected:
    static void SetUpTestSuite() {
        cluster_ = std::make_unique<TestCluster>("topics");
        up_ = cluster_->up({"--brokers", "1", "--zookeepers", "1"}).exit_code == 0 &&
              cluster_->create_topic("orders", {"--partitions", "50"});
    }
    static void TearDownTestSuite() { cluster_.reset(); }
    void SetUp() override { ASSERT_TRUE(up_); }

    static const TestCluster& cluster() { return *cluster_; }
    static Json::Value node() { return cluster().ask_agent("kafka-0", "/v1/node"); }
    static std::string restart() {
        const auto outcome = cluster().ballast("node", {"restart", "kafka-0", "--force"});
        return outcome.exit_code == 0 ? "" : outcome.out + outcome.err;
    }
    static std::string describe() {
        const auto outcome = cluster().ballast("topic", {"describe", "orders"});
        return outcome.exit_code == 0 ? "" : outcome.out + outcome.err;
    }

  private:
    static std::unique_ptr<TestCluster> cluster_;
    static bool up_;
};

std::unique_ptr<TestCluster> TopicsKnown::cluster_;
bool TopicsKnown::up_ = false;

TEST_F(TopicsKnown, ABrokerThatIsCalledReadyKnowsThem) {
    for (int i = 0; i < 3; ++i) {
        ASSERT_EQ(restart(), "");
        EXPECT_EQ(describe(), "") << "restart " << i;
        EXPECT_EQ(node()["topics_known"], true);
    }
}

TEST_F(TopicsKnown, ANewAgentLeavesAReadyBrokerReady) {
    const auto before = cluster().node("kafka-0");
    ASSERT_TRUE(send_signal(before["agent_pid"].asInt(), SIGKILL));
    ASSERT_TRUE(eventually([&] {
        const auto now = cluster().node("kafka-0");
        return now["ready"].asBool() && now["agent_pid"] != before["agent_pid"];
    }));
    EXPECT_EQ(cluster().node("kafka-0")["pid"], before["pid"]);
    EXPECT_TRUE(eventually([] { return node()["topics_known"] == true; }));
}

// Their only other replica is on a broker that there is not: no controller leads the one, and none
// can end the deletion of the other. Ready after half a minute would be ready without knowing them.
TEST_F(TopicsKnown, ATopicThatWasNeverLedOrIsBeingDeletedHoldsNothingUp) {
    const std::string doomed = "/brokers/topics/doomed";
    ASSERT_TRUE(create_znode(cluster(), "/brokers/topics/never-led",
                             R"({"version":1,"partitions":{"0":[9]}})"));
    ASSERT_TRUE(create_znode(cluster(), doomed, R"({"version":1,"partitions":{"0":[0,9]}})"));
    ASSERT_TRUE(eventually([&] { return has_znode(cluster(), doomed + "/partitions/0/state"); }));
    ASSERT_TRUE(create_znode(cluster(), "/admin/delete_topics/doomed", ""));
    ASSERT_EQ(restart(), "");
    EXPECT_EQ(node()["topics_known"], true);
    EXPECT_EQ(describe(), "");
    EXPECT_TRUE(has_znode(cluster(), "/admin/delete_topics/doomed"));
}

}  // namespace
}  // namespace ballast::test
