// The native ZooKeeper client and the facts made from it, against real servers and what Kafka's and
// ZooKeeper's own clients say.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>

#include "agent/facts/cluster_facts.hpp"
#include "agent/facts/ensemble_facts.hpp"
#include "common/base/files.hpp"
#include "common/kafka/rdkafka.hpp"
#include "tests/integration/support/fault_cluster.hpp"

namespace ballast::test {
namespace {

namespace net = boost::asio;
using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::IsSupersetOf;
using ::testing::SizeIs;

template <class T>
T run(net::awaitable<T> work) {
    net::io_context loop;
    auto result = net::co_spawn(loop, std::move(work), net::use_future);
    loop.run();
    return result.get();
}

class ZooKeeperClient : public ::testing::Test {
  protected:
    static void SetUpTestSuite() {
        faults_ = new FaultCluster("zkclient", {"--brokers", "1", "--zookeepers", "1"});
    }
    static void TearDownTestSuite() {
        delete faults_;
        faults_ = nullptr;
    }
    void SetUp() override {
        ASSERT_TRUE(faults_->up());
        const auto text = read_file(faults_->cluster().node_folder("kafka-0") / "node.json");
        ASSERT_TRUE(text);
        const auto identity = parse_node_identity(*text);
        ASSERT_TRUE(identity) << identity.error().message;
        identity_ = *identity;
    }

    agent::ClusterFacts gather(bool with_replicas, std::chrono::milliseconds limit = 10s) const {
        const auto logs = with_replicas ? std::optional(std::set<std::string>()) : std::nullopt;
        return run(agent::gather_cluster(identity_, logs, limit));
    }
    static std::string cluster_id_of_metadata() {
        const auto client =
            kafka::open_client(RD_KAFKA_PRODUCER,
                               kafka::make_config(faults_->cluster().bootstrap(), {}).value())
                .value();
        char* id = rd_kafka_clusterid(client.get(), 20'000);
        std::string text = id == nullptr ? "" : id;
        rd_kafka_mem_free(client.get(), id);
        return text;
    }

    static FaultCluster* faults_;
    NodeIdentity identity_;
};

FaultCluster* ZooKeeperClient::faults_ = nullptr;

TEST_F(ZooKeeperClient, TheClusterIsTheOneOfKafkasMetadata) {
    const auto facts = gather(false);
    ASSERT_TRUE(facts.known) << facts.unknown_because;
    EXPECT_THAT(facts.cluster_id, SizeIs(22));
    EXPECT_EQ(facts.cluster_id, cluster_id_of_metadata());
}

TEST_F(ZooKeeperClient, TheRegistrationIsOwnedByTheBrokersSession) {
    const auto facts = gather(false);
    ASSERT_TRUE(facts.registration) << facts.unknown_because;
    EXPECT_EQ(facts.registration->endpoint, faults_->cluster().bootstrap());
    EXPECT_NE(facts.registration->owner_session, 0U);
    EXPECT_THAT(
        faults_->cluster().stat_znode("/brokers/ids/0"),
        HasSubstr(fmt::format("ephemeralOwner = 0x{:x}\n", facts.registration->owner_session)));
}

TEST_F(ZooKeeperClient, AnotherBrokerIsNotRegistered) {
    identity_.id = 7;
    const auto facts = gather(true);
    EXPECT_TRUE(facts.known) << facts.unknown_because;
    EXPECT_FALSE(facts.registration);
    EXPECT_TRUE(facts.replicas_known);
    EXPECT_EQ(facts.replicas, 0U);
}

TEST_F(ZooKeeperClient, ATopicWithOneReplicaIsOnlyThere) {
    const auto facts = gather(true);
    ASSERT_TRUE(facts.replicas_known) << facts.unknown_because;
    EXPECT_GE(facts.replicas, 6U);
    EXPECT_EQ(facts.lost_in_sync, facts.replicas);
    EXPECT_THAT(facts.lost_names,
                IsSupersetOf({"kept-0", "kept-1", "kept-2", "kept-3", "kept-4", "kept-5"}));
}

TEST_F(ZooKeeperClient, TheEnsembleIsSeenFromOutside) {
    identity_.role = Role::zookeeper;
    identity_.id = 2;
    const auto facts = run(agent::gather_ensemble(identity_, 10s));
    ASSERT_THAT(facts.others, SizeIs(1));
    EXPECT_TRUE(facts.others.front().serving) << facts.others.front().why_not;
    EXPECT_TRUE(facts.others.front().leader);
}

TEST_F(ZooKeeperClient, AFrozenServerIsUnknownWithinTheLimit) {
    const auto server = faults_->jvm("zookeeper-1");
    ASSERT_TRUE(send_signal(server, SIGSTOP));
    const auto begin = std::chrono::steady_clock::now();
    const auto facts = gather(true, 1s);
    const auto took = std::chrono::steady_clock::now() - begin;
    send_signal(server, SIGCONT);
    EXPECT_FALSE(facts.known);
    EXPECT_THAT(facts.unknown_because, HasSubstr("did not answer"));
    EXPECT_LT(took, 10s);
    EXPECT_TRUE(faults_->all_ready());
}

TEST_F(ZooKeeperClient, AStoppedServerIsUnknown) {
    ASSERT_TRUE(faults_->stop("zookeeper-1"));
    const auto facts = gather(true, 1s);
    EXPECT_FALSE(facts.known);
    EXPECT_FALSE(facts.replicas_known);
    EXPECT_THAT(facts.unknown_because, HasSubstr("nothing is listening"));
    ASSERT_TRUE(faults_->start("zookeeper-1"));
    EXPECT_TRUE(faults_->all_ready());
    EXPECT_TRUE(gather(true).known);
}

}  // namespace
}  // namespace ballast::test
