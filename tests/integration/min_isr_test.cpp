// A min.insync.replicas that only one broker has, the defaults of all brokers, or a topic has: what
// may be stopped follows the one that the partitions' next leaders will apply.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>

#include "common/base/json.hpp"
#include "tests/integration/support/java_clients.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

class MinIsr : public ::testing::Test {
  protected:
    static void SetUpTestSuite() {
        cluster_ = std::make_unique<TestCluster>("minisr");
        const auto up = cluster_->up({"--brokers", "3", "--zookeepers", "1"});
        ASSERT_EQ(up.exit_code, 0) << up.out << up.err;
        ASSERT_TRUE(cluster_->create_topic("orders", {"--partitions", "3"}));
    }
    static void TearDownTestSuite() { cluster_.reset(); }

    // By Kafka's own tool; `entity` like {"--entity-type", "brokers", "--entity-name", "1"}.
    static void configure(std::vector<std::string> entity, const std::string& verb,
                          const std::string& setting) {
        entity.insert(entity.end(),
                      {"--bootstrap-server", cluster_->bootstrap(), "--alter", verb, setting});
        const auto outcome = java_tool("kafka.admin.ConfigCommand", std::move(entity));
        ASSERT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
    }
    static bool may_stop(const std::string& node) {
        return cluster_->ballast("may-stop", {node}).exit_code == 0;
    }
    static bool eventually_may_stop(bool wanted, const std::vector<std::string>& nodes) {
        return eventually([&] {
            return std::ranges::all_of(nodes,
                                       [&](const auto& node) { return may_stop(node) == wanted; });
        });
    }
    static std::string blockers(const std::string& node) {
        const auto told = parse_json(cluster_->ballast("may-stop", {node, "-o", "json"}).out);
        return told ? to_json((*told)["blockers"]) : std::string();
    }

    static std::unique_ptr<TestCluster> cluster_;
};
std::unique_ptr<TestCluster> MinIsr::cluster_;

TEST_F(MinIsr, OfOneBrokerForbidsToStopTheOthers) {
    ASSERT_TRUE(eventually_may_stop(true, {"kafka-0", "kafka-1", "kafka-2"}));
    const std::vector<std::string> broker{"--entity-type", "brokers", "--entity-name", "1"};
    configure(broker, "--add-config", "min.insync.replicas=3");
    ASSERT_TRUE(eventually_may_stop(false, {"kafka-0", "kafka-2"}));
    EXPECT_THAT(blockers("kafka-0"), AllOf(HasSubstr("orders-0"), HasSubstr("orders-2"),
                                           HasSubstr("3 on kafka-1, 2 on the others")));
    EXPECT_TRUE(may_stop("kafka-1")) << "what it wants goes with it";
    configure(broker, "--delete-config", "min.insync.replicas");
    EXPECT_TRUE(eventually_may_stop(true, {"kafka-0", "kafka-1", "kafka-2"}));
}

TEST_F(MinIsr, OfAllBrokersOrOfATopicForbidsToStopAny) {
    for (const std::vector<std::string>& entity :
         {std::vector<std::string>{"--entity-type", "brokers", "--entity-default"},
          {"--entity-type", "topics", "--entity-name", "orders"}}) {
        configure(entity, "--add-config", "min.insync.replicas=3");
        EXPECT_TRUE(eventually_may_stop(false, {"kafka-0", "kafka-1", "kafka-2"})) << entity[1];
        EXPECT_THAT(blockers("kafka-1"), HasSubstr("orders-1"));
        configure(entity, "--delete-config", "min.insync.replicas");
        EXPECT_TRUE(eventually_may_stop(true, {"kafka-0", "kafka-1", "kafka-2"})) << entity[1];
    }
}

}  // namespace
}  // namespace ballast::test
