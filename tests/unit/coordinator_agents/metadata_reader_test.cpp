#include "coordinator/agents/metadata_reader.hpp"

#include <gmock/gmock.h>

#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast::coordinator {
namespace {

using test::FakeAgent;
using test::Trouble;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using namespace std::chrono_literals;

constexpr std::int16_t kMetadata = 3;
constexpr std::int16_t kApiVersions = 18;
constexpr std::int16_t kDescribeConfigs = 32;
constexpr std::int16_t kListReassignments = 46;

class Reader : public ::testing::Test {
  protected:
    Reader() {
        kafka_ = {
            .controller = 1,
            .racks = {{0, "a"}, {1, "b"}, {2, "c"}},
            .topics = {{"orders",
                        {.partitions = {{{0, 1, 2}, {0, 1, 2}, {}, {}}, {{1, 2, 0}, {1}, {}, {}}}}},
                       {"__offsets", {.partitions = {{{2, 0}, {2, 0}, {}, {}}}}}}};
        for (std::int32_t id = 0; id < 3; ++id) {
            agents_.push_back(std::make_unique<FakeAgent>(kafka_, id));
            nodes_.push_back({.name = "kafka-" + std::to_string(id),
                              .role = Role::kafka,
                              .id = id,
                              .ready = true,
                              .incarnation = "first",
                              .pid = 1});
        }
        nodes_.push_back(
            {.name = "zookeeper-1", .role = Role::zookeeper, .id = 1, .ready = true, .pid = 1});
        reader_ = std::make_unique<MetadataReader>(
            clock_,
            std::map<std::int32_t, agent_api::Agent*>{
                {0, agents_[0].get()}, {1, agents_[1].get()}, {2, agents_[2].get()}},
            MetadataReader::Limits{.call = 50ms, .longest = 200ms, .configs = 100});
    }

    void take() { test::run(io_, reader_->take(nodes_, view_)); }
    int asked(std::size_t agent, std::int16_t key) const {
        const auto& asked = agents_[agent]->asked;
        return asked.contains(key) ? asked.at(key) : 0;
    }
    // The partition with this name.
    PartitionView partition(const std::string& name) const {
        for (std::size_t place = 0; place < view_.partitions.partitions(); ++place) {
            if (view_.partitions.name(place) == name) {
                return view_.partitions.at(place);
            }
        }
        ADD_FAILURE() << "no " << name;
        return {};
    }
    std::optional<std::int16_t> min_isr(const std::string& name) const {
        for (const auto& topic : view_.partitions.topics()) {
            if (topic.name == name) {
                return topic.min_isr;
            }
        }
        ADD_FAILURE() << "no " << name;
        return {};
    }

    boost::asio::io_context io_{1};
    test::ManualClock clock_;
    test::FakeKafka kafka_;
    std::vector<std::unique_ptr<FakeAgent>> agents_;
    std::vector<NodeView> nodes_;
    std::unique_ptr<MetadataReader> reader_;
    KafkaView view_;
};

TEST_F(Reader, MakesEveryBrokerTryASilentControllerOnceAndLeavesADeadHost) {
    constexpr std::int16_t kDescribeQuorum = 55;
    kafka_.is_kraft = true;
    for (const auto& agent : agents_) {
        agent->silent_keys = {kDescribeQuorum};
    }
    agents_[0]->on_asked = [&](std::int16_t) { nodes_[0].silence = "timed out"; };
    take();
    EXPECT_EQ(view_.from, "kafka-1");
    EXPECT_EQ(asked(0, kMetadata), 0);
    EXPECT_EQ(asked(2, kDescribeQuorum), 1);
    take();
    EXPECT_EQ(view_.from, "kafka-2") << "kafka-1 could not reach the controller";
}

TEST_F(Reader, TakesASnapshotOfOneBroker) {
    take();
    EXPECT_EQ(view_.failure, "");
    EXPECT_EQ(view_.taken, clock_.now);
    EXPECT_EQ(view_.from, "kafka-1") << "the controller, as soon as it is known";
    EXPECT_EQ(view_.cluster_id, "cluster-id");
    EXPECT_EQ(view_.controller, 1);
    EXPECT_TRUE(view_.reassignments_known);
    ASSERT_EQ(view_.brokers.size(), 3U);
    EXPECT_EQ(view_.brokers[2].rack, "c");
    EXPECT_EQ(view_.partitions.partitions(), 3U);
    EXPECT_EQ(partition("orders-1").isr, 0b001U);
    EXPECT_EQ(partition("orders-1").leader, 0);
    EXPECT_EQ(min_isr("orders"), 2);
    for (const auto& topic : view_.partitions.topics()) {
        EXPECT_EQ(topic.internal, topic.name != "orders") << topic.name;
    }
    EXPECT_EQ(asked(0, kMetadata), 2) << "who is the controller, and whether it still is";
    EXPECT_EQ(asked(1, kMetadata), 1);
    EXPECT_EQ(asked(2, kMetadata), 0);
}

TEST_F(Reader, PrefersTheControllerOnceItIsKnown) {
    take();
    take();
    EXPECT_EQ(view_.from, "kafka-1");
    kafka_.controller = 2;
    take();
    EXPECT_EQ(view_.controller, 2);
    EXPECT_TRUE(view_.reassignments_known);
    take();
    EXPECT_EQ(view_.from, "kafka-2");
}

TEST_F(Reader, AsksForVersionsOncePerIncarnation) {
    for (int i = 0; i < 4; ++i) {
        take();
    }
    EXPECT_EQ(asked(1, kApiVersions), 1);
    nodes_[1].incarnation = "second";
    take();
    take();
    EXPECT_EQ(asked(1, kApiVersions), 2);
}

TEST_F(Reader, TellsWhatIsBeingMoved) {
    kafka_.topics["orders"].partitions[0] = {{0, 1, 2, 3}, {0, 1, 2}, {3}, {0}};
    take();
    EXPECT_EQ(partition("orders-0").adding, 0b1000U);
    EXPECT_EQ(partition("orders-0").removing, 0b0001U);
    EXPECT_EQ(partition("orders-1").adding, 0U);
}

TEST_F(Reader, AReplicaThatMetadataDoesNotShowYetIsNoHarm) {
    kafka_.topics["orders"].partitions[0] = {{0, 1, 2}, {0, 1, 2}, {7}, {0}};
    take();
    EXPECT_EQ(view_.failure, "");
    EXPECT_EQ(partition("orders-0").adding, 0U);
    EXPECT_EQ(partition("orders-0").removing, 0b0001U);
}

// It lost ZooKeeper and nothing else: its metadata stay as they were.
TEST_F(Reader, AControllerThatOthersDoNotNameAnyMoreIsNotBelieved) {
    for (const std::int32_t deposed : {0, 1, 2}) {
        const auto elected = (deposed + 1) % 3;
        const auto name = "kafka-" + std::to_string(deposed);
        SCOPED_TRACE(name);
        kafka_.controller = deposed;
        take();
        take();
        ASSERT_EQ(view_.from, name);
        EXPECT_TRUE(view_.reassignments_known);
        agents_[static_cast<std::size_t>(deposed)]->controller = deposed;
        kafka_.controller = elected;
        take();
        EXPECT_EQ(view_.from, name);
        EXPECT_FALSE(view_.reassignments_known);
        take();
        EXPECT_EQ(view_.from, "kafka-" + std::to_string(elected));
        EXPECT_TRUE(view_.reassignments_known) << "two of three name it";
        agents_[static_cast<std::size_t>(deposed)]->controller.reset();
    }
}

TEST_F(Reader, AControllerThatNobodyConfirmsIsNotBelieved) {
    take();
    agents_[0]->trouble = Trouble::silent;
    agents_[2]->trouble = Trouble::unreachable;
    take();
    EXPECT_EQ(view_.from, "kafka-1");
    EXPECT_FALSE(view_.reassignments_known);
    take();
    EXPECT_FALSE(view_.reassignments_known) << "also while they are not asked again";
    EXPECT_EQ(view_.why_reassignments_unknown,
              "no other broker has confirmed that broker 1 is the controller");
    nodes_[0].ready = nodes_[2].ready = false;
    take();
    EXPECT_TRUE(view_.reassignments_known) << "there is nobody else to ask";
}

TEST_F(Reader, AnIsrMayStillNameAReplicaThatWasRemoved) {
    kafka_.topics["orders"].partitions[0] = {{1, 2}, {1, 2, 0}, {}, {}};
    take();
    EXPECT_EQ(view_.failure, "");
    EXPECT_EQ(partition("orders-0").isr, 0b11U);
}

TEST_F(Reader, WithoutTheControllersWordNothingIsKnownOfMoves) {
    agents_[1]->silent_keys = {kListReassignments};
    take();
    EXPECT_EQ(view_.failure, "");
    EXPECT_FALSE(view_.reassignments_known);
    EXPECT_EQ(view_.partitions.partitions(), 3U);
    agents_[1]->silent_keys.clear();
    take();
    EXPECT_FALSE(view_.reassignments_known) << "it is not asked again at once";
    EXPECT_EQ(view_.why_reassignments_unknown, "broker 1 is down or recently failed to respond");
    clock_.now += 1min;
    take();
    EXPECT_TRUE(view_.reassignments_known);
    kafka_.controller = -1;
    take();
    EXPECT_EQ(view_.controller, std::nullopt);
    EXPECT_FALSE(view_.reassignments_known);
    kafka_.controller = 9;  // not in the list
    take();
    EXPECT_FALSE(view_.reassignments_known);
}

TEST_F(Reader, AFrozenControllerCostsOneLimit) {
    take();
    take();
    ASSERT_EQ(view_.from, "kafka-1");
    agents_[1]->trouble = Trouble::silent;
    take();
    EXPECT_EQ(view_.from, "kafka-0");
    EXPECT_EQ(view_.failure, "");
    EXPECT_FALSE(view_.reassignments_known);
    EXPECT_EQ(asked(1, kListReassignments), 6) << "three, two, and the one that hangs";
    EXPECT_EQ(asked(1, kMetadata), 2);
    nodes_[1].state = "FROZEN";  // its agent knows by now
    clock_.now += 1min;
    take();
    EXPECT_EQ(asked(1, kListReassignments), 6);
}

TEST_F(Reader, GoesToAnotherBroker) {
    for (const auto trouble :
         {Trouble::unreachable, Trouble::silent, Trouble::rubbish, Trouble::truncated}) {
        agents_[0]->trouble = trouble;
        view_ = {};
        clock_.now += 1min;
        take();
        EXPECT_EQ(view_.failure, "");
        EXPECT_EQ(view_.from, "kafka-1");
    }
    agents_[0]->trouble = Trouble::none;
    const auto before = asked(0, kMetadata);
    view_ = {};
    take();
    EXPECT_EQ(asked(0, kMetadata), before) << "it is shunned for a while";
    clock_.now += 1min;
    view_ = {};
    take();
    EXPECT_GT(asked(0, kMetadata), before);
}

TEST_F(Reader, KeepsTheLastSnapshotWithItsAge) {
    take();
    const auto taken = view_.taken;
    clock_.now += 30s;
    for (const auto& agent : agents_) {
        agent->trouble = Trouble::unreachable;
    }
    take();
    EXPECT_EQ(view_.taken, taken);
    EXPECT_THAT(view_.failure, HasSubstr("nothing listens"));
    EXPECT_EQ(view_.partitions.partitions(), 3U);
    for (auto& node : nodes_) {
        node.pid = 0;
        node.ready = false;
    }
    take();
    EXPECT_THAT(view_.failure, HasSubstr("no agent reports a running broker"));
}

TEST_F(Reader, GivesLargerClustersMoreTime) {
    for (const auto& agent : agents_) {
        agent->trouble = Trouble::silent;
    }
    const auto began = std::chrono::steady_clock::now();
    take();  // 50 + 100 + 200 ms
    EXPECT_GE(std::chrono::steady_clock::now() - began, 350ms);
    EXPECT_LT(std::chrono::steady_clock::now() - began, 5s);
}

TEST_F(Reader, ReadsMinIsrOnceAndAgainAfterAWhile) {
    take();
    take();
    EXPECT_EQ(asked(0, kDescribeConfigs), 1);
    EXPECT_EQ(asked(1, kDescribeConfigs), 0);
    kafka_.topics["orders"].min_isr = "1";
    take();
    EXPECT_EQ(min_isr("orders"), 2);
    clock_.now += 10s;
    take();
    EXPECT_EQ(min_isr("orders"), 1);
    EXPECT_EQ(asked(1, kDescribeConfigs), 1);
    kafka_.topics["new"] = {.partitions = {{{0}, {0}, {}, {}}}, .min_isr = "1"};
    take();
    EXPECT_EQ(min_isr("new"), 1);
    EXPECT_THAT(agents_[1]->topics_described, ElementsAre(2, 1));
}

TEST_F(Reader, AMinIsrThatCannotBeReadIsUnknown) {
    kafka_.topics["orders"].min_isr = "";
    take();
    EXPECT_EQ(min_isr("orders"), std::nullopt);
    EXPECT_EQ(min_isr("__offsets"), 2);
    agents_[1]->silent_keys = {kDescribeConfigs};
    take();
    EXPECT_EQ(view_.failure, "");
    EXPECT_EQ(min_isr("__offsets"), 2);
}

// Each such question would take one of the broker's request handlers until ZooKeeper is back.
TEST_F(Reader, AsksNoBrokerForWhatIsInZooKeeperWhileThatIsAway) {
    take();
    const auto before = asked(0, kDescribeConfigs);
    for (const bool is_silent : {false, true}) {
        nodes_.back().ready = is_silent;
        nodes_.back().silence = is_silent ? "timed out" : "";
        clock_.now += 10s;
        take();
        EXPECT_EQ(view_.failure, "");
        EXPECT_EQ(min_isr("orders"), 2) << "as it was";
    }
    EXPECT_EQ(asked(0, kDescribeConfigs) + asked(1, kDescribeConfigs), before);
    nodes_.back().silence.clear();
    take();
    EXPECT_EQ(asked(1, kDescribeConfigs), 1);
}

TEST_F(Reader, LeavesABrokerInPeaceThatDoesNotTellConfigs) {
    take();
    agents_[1]->silent_keys = {kDescribeConfigs};
    for (int second = 10; second < 40; ++second) {
        clock_.now = SteadyTime{std::chrono::hours{1}} + std::chrono::seconds{second};
        take();
    }
    EXPECT_EQ(asked(1, kDescribeConfigs), 3) << "after 5, then 10 seconds, then not yet";
    agents_[1]->silent_keys.clear();
    clock_.now += 10s;
    take();
    EXPECT_EQ(asked(1, kDescribeConfigs), 4);
}

TEST_F(Reader, AsksEachBrokerForItsOwnMinIsr) {
    kafka_.topics["orders"].min_isr = "broker";
    kafka_.min_isr[2] = "3";
    const auto of_brokers = [&] {
        std::vector<std::optional<std::int16_t>> found;
        for (const auto& broker : view_.brokers) {
            found.push_back(broker.min_isr);
        }
        return found;
    };
    take();
    EXPECT_EQ(min_isr("orders"), kOfTheLeader);
    EXPECT_THAT(of_brokers(), ElementsAre(2, 2, 3));
    kafka_.min_isr = {{0, "1"}};
    take();
    EXPECT_THAT(of_brokers(), ElementsAre(1, 2, 2)) << "it is changed at any time";

    agents_[1]->silent_keys = {test::kDescribeBroker};
    const auto before = asked(1, test::kDescribeBroker);
    for (int second = 0; second < 30; ++second) {
        EXPECT_THAT(of_brokers(), ElementsAre(1, 2, 2)) << second;
        clock_.now += 1s;
        take();
        EXPECT_EQ(view_.failure, "");
    }
    EXPECT_THAT(of_brokers(), ElementsAre(1, std::nullopt, 2));
    EXPECT_EQ(asked(1, test::kDescribeBroker) - before, 3) << "after 5, then 10 seconds";

    agents_[1]->silent_keys.clear();
    nodes_[0].incarnation = "second";
    agents_[0]->trouble = Trouble::unreachable;
    clock_.now += 1min;
    take();
    EXPECT_THAT(of_brokers(), ElementsAre(std::nullopt, std::nullopt, std::nullopt))
        << "the first one that does not answer is the last one asked";
    take();
    EXPECT_THAT(of_brokers(), ElementsAre(std::nullopt, 2, 2)) << "another JVM has other settings";
}

TEST_F(Reader, ReadsManyTopicsInBatches) {
    for (int i = 0; i < 250; ++i) {
        kafka_.topics["topic-" + std::to_string(i)] = {.partitions = {{{0}, {0}, {}, {}}}};
    }
    take();
    EXPECT_THAT(agents_[0]->topics_described, ElementsAre(100, 100, 52));
    EXPECT_EQ(min_isr("topic-249"), 2);
    take();
    clock_.now += 10s;
    take();
    EXPECT_THAT(agents_[1]->topics_described, ElementsAre(100)) << "a part at a time";
}

TEST(BrokersToAsk, AreRanked) {
    std::vector<NodeView> nodes;
    const auto add = [&](int id, bool ready, std::int64_t pid, const std::string& silence) {
        nodes.push_back(
            {.role = Role::kafka, .id = id, .silence = silence, .ready = ready, .pid = pid});
    };
    add(0, true, 1, "");
    add(1, false, 1, "");
    add(2, true, 1, "");
    add(3, true, 1, "timed out");
    add(4, false, 0, "");
    add(5, true, 1, "");
    const std::vector<std::int32_t> shunned{0};
    EXPECT_THAT(brokers_to_ask(nodes, 2, shunned), ElementsAre(2, 5, 1, 0, 3));
    EXPECT_THAT(brokers_to_ask(nodes, std::nullopt, {}), ElementsAre(0, 2, 5, 1, 3));
    EXPECT_THAT(brokers_to_ask({}, 1, {}), IsEmpty());
}

TEST_F(Reader, ASnapshotThatMetAPauseDoesNotCountForTheNext) {
    std::chrono::milliseconds pause{10};
    for (const auto& agent : agents_) {
        agent->on_asked = [&](std::int16_t key) { clock_.now += key == kMetadata ? pause : 0ms; };
    }
    take();
    EXPECT_EQ(reader_->cost(), 10ms);
    pause = 500ms;
    take();
    take();
    EXPECT_EQ(reader_->cost(), 10ms);
    take();
    EXPECT_EQ(reader_->cost(), 500ms) << "it costs so much now";
    pause = 20ms;
    take();
    EXPECT_EQ(reader_->cost(), 20ms);
}

}  // namespace
}  // namespace ballast::coordinator
