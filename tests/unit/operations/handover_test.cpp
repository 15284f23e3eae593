// Leadership handover in rolls and drains, on a simulated KRaft cluster.
#include <random>
#include "common/agent_api/symptoms.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/plan/stops/settled.hpp"
#include "tests/unit/base/seed_count.hpp"
#include "tests/unit/operations/handover_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

TEST(Handover, ARollStopsBrokersThatLeadNothing) {
    HandoverCluster cluster(OperationKind::roll);
    cluster.run(100);
    EXPECT_EQ(cluster.operation().state, OperationState::done);
    EXPECT_THAT(cluster.led_at_stop, ::testing::ElementsAre(0, 0, 0));
    EXPECT_LE(cluster.largest_election, 20U);
    EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);
    EXPECT_TRUE(cluster.operation().handover.reordered.empty());
}

TEST(Handover, OnlyPartitionsThatAreKnownToBeIdleAreLeftToTheShutdown) {
    HandoverCluster cluster(OperationKind::roll);
    cluster.busy = {{"kafka-0", {}}, {"kafka-1", {"orders"}}};
    cluster.run(100);
    EXPECT_EQ(cluster.operation().state, OperationState::done);
    EXPECT_THAT(cluster.led_at_stop, ::testing::UnorderedElementsAre(30, 0, 0));
    EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);

    HandoverCluster drained(OperationKind::drain);
    drained.busy = {{"kafka-1", {}}};
    drained.run(100);
    EXPECT_EQ(drained.led_by(1), 0);
}

TEST(Handover, IdlePartitionsAreKeptFromADrainedBroker) {
    HandoverCluster cluster(OperationKind::roll);
    auto& nodes = cluster.operation().nodes;
    std::ranges::find(nodes, "kafka-0", &OperationNode::name)->turn = Turn::in_hand;
    for (const int drained : {1, 2}) {
        auto view = cluster.view();
        view.own.drained = {drained};
        LeaderState leaders{.handover = {.began = view.now, .idle_topics = {"orders"}}};
        Step step;
        hand_over_leaders(cluster.operation(), leaders, {.view = view, .now = view.now}, step);
        EXPECT_EQ(step.elected.contains(2), drained == 1);
        EXPECT_EQ(step.orders.empty(), drained == 2);
    }
}

// Broker 0 is the preferred leader of everything, and broker 1 always leads "unmeasured".
ClusterView view_of_mixed_traffic(int leader) {
    auto view = quorum_of(3, 3, {});
    PartitionTableBuilder builder;
    for (const auto& [name, count] :
         std::vector<std::pair<std::string, int>>{{"busy", 4},
                                                  {"unmeasured", 1},
                                                  {"idle", 300},
                                                  {"__consumer_offsets", 10},
                                                  {kafka::kCanaryTopic, 1}}) {
        builder.begin_topic(name, name == "__consumer_offsets", 2);
        for (int i = 0; i < count; ++i) {
            EXPECT_TRUE(builder.add_partition(
                {i, {0, 1, 2}, {0, 1, 2}, {}, {}, name == "unmeasured" ? 1 : leader}));
        }
    }
    view.kafka.partitions = std::move(builder).build();
    return view;
}

using CountsByTopic = std::map<std::string, std::size_t>;

// Returns what each step of 250 ms elects on broker 0. Kafka carries out the first `succeeding`.
std::vector<CountsByTopic> elections_of_return(int steps, int succeeding) {
    LeaderState leaders;
    note_traffic(leaders.handover, view_of_mixed_traffic(0), {"kafka-0"}, {{"kafka-0", {"busy"}}});
    EXPECT_THAT(leaders.handover.idle_topics, ::testing::ElementsAre("idle"));
    auto view = view_of_mixed_traffic(1);
    const auto& table = view.kafka.partitions;
    leaders.handover.began = view.now;
    auto away = led_by_others(view.kafka, 0);
    std::vector<CountsByTopic> elections;
    for (int i = 0; i < steps; ++i) {
        view.kafka.taken = view.now += std::chrono::milliseconds{250};
        Step step;
        return_leaders(away, leaders, kClientsMayWait, {.view = view, .now = view.now}, step);
        if (!step.elected.empty()) {
            EXPECT_EQ(step.elected.at(0), std::get<ElectionOrder>(step.orders.at(0)).partitions);
        }
        auto& counts = elections.emplace_back();
        for (const auto& [topic, partitions] : step.elected[0]) {
            counts[topic] += partitions.size();
        }
        std::erase_if(away, [&](std::size_t place) {
            return i < succeeding && leaders.handover.tried.contains(table.name(place));
        });
    }
    return elections;
}

TEST(Handover, NoLeaderReturnsToABrokerThatLoadsTheIndexOfTieredStorage) {
    auto view = view_of_mixed_traffic(1);
    auto& broker = *std::ranges::find(view.nodes, "kafka-0", &NodeView::name);
    broker.symptoms = std::make_shared<agent_api::Symptoms>(agent_api::Symptoms{
        .found = {{.code = agent_api::kRemoteIndexLoading, .severity = "info"}}});
    LeaderState leaders;
    const auto elects_a_minute_later = [&] {
        view.kafka.taken = view.now += std::chrono::seconds{59};
        for (auto& node : view.nodes) {
            node.heard = view.now;
        }
        Step step;
        EXPECT_EQ(return_leaders(led_by_others(view.kafka, 0), leaders, kClientsMayWait,
                                 {.view = view, .now = view.now}, step),
                  LeadersReturn::under_way);
        return !step.elected.empty();
    };
    for (int minute = 0; minute < 8; ++minute) {
        EXPECT_FALSE(elects_a_minute_later());
    }
    broker.symptoms.reset();
    EXPECT_TRUE(elects_a_minute_later());
}

TEST(Handover, IdlePartitionsReturnFirstAndWarmTheBrokerUp) {
    EXPECT_THAT(
        elections_of_return(3, 2),
        ::testing::ElementsAre(
            CountsByTopic{{kafka::kCanaryTopic, 1}, {"idle", 250}}, CountsByTopic{{"idle", 50}},
            ::testing::IsSupersetOf(CountsByTopic{{"__consumer_offsets", 10}, {"busy", 4}})));
}

TEST(Handover, IdlePartitionsThatDoNotReturnNeitherSkipTheWarmUpNorHoldUpBusyOnes) {
    const auto elections = elections_of_return(10, 0);
    for (const std::size_t waiting : {1U, 2U, 3U, 5U, 6U, 7U}) {
        EXPECT_THAT(elections.at(waiting), ::testing::IsEmpty());
    }
    EXPECT_EQ(elections.at(8), (CountsByTopic{{"__consumer_offsets", 10}}));
    EXPECT_EQ(elections.at(9).at("busy"), 4U);
}

TEST(Handover, RefusedRequestsDoNotHoldUpARoll) {
    HandoverCluster cluster(OperationKind::roll);
    cluster.delay = [] { return -1; };
    cluster.run(60);
    EXPECT_THAT(cluster.led_at_stop, ::testing::ElementsAre(30, 30, 30));
}

TEST(Handover, ADrainLastsUntilItIsResumedOrCancelled) {
    for (const auto event : {OperationEvent::resume, OperationEvent::cancel}) {
        HandoverCluster cluster(OperationKind::drain);
        cluster.run(20);
        cluster.restart_coordinator();
        cluster.run(200);
        EXPECT_EQ(cluster.operation().code, kDrained);
        EXPECT_EQ(cluster.led_by(1), 0);
        EXPECT_THAT(cluster.topic.partitions[1].first, ::testing::ElementsAre(2, 0, 1));
        cluster.steer(event);
        cluster.run(20);
        EXPECT_TRUE(is_over(cluster.operation().state));
        EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);
    }
}

TEST(Handover, ADrainNamesWhatCannotMoveAndKeepsOtherPeoplesReassignments) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.topic.partitions[4].second = {1};
    cluster.run(20);
    EXPECT_THAT(cluster.operation().message, ::testing::HasSubstr("orders-4"));
    cluster.topic.partitions[1] = {{0, 2}, {0, 2}};
    cluster.steer(OperationEvent::resume);
    cluster.run(100);
    EXPECT_THAT(cluster.topic.partitions[1].first, ::testing::ElementsAre(0, 2));
    EXPECT_TRUE(cluster.operation().handover.reordered.empty());
}

TEST(Handover, OrdersAreRestoredAfterCrashesCancelsAndLostOrLateRequests) {
    for (unsigned seed = 0; seed < seed_count(400); ++seed) {
        std::mt19937 random(seed);
        HandoverCluster cluster(seed % 2 == 0 ? OperationKind::roll : OperationKind::drain);
        cluster.delay = [&] {
            return random() % 4 != 0 ? 0 : static_cast<int>(random() % 40) - 15;
        };
        for (int fault = 0; fault < 6; ++fault) {
            cluster.run(static_cast<int>(random() % 6));
            if (random() % 2 == 0) {
                cluster.restart_coordinator();
            } else {
                cluster.steer(random() % 2 == 0 ? OperationEvent::pause : OperationEvent::resume);
            }
        }
        cluster.steer(OperationEvent::cancel);
        cluster.run(200);
        ASSERT_TRUE(is_over(cluster.operation().state)) << seed;
        ASSERT_TRUE(cluster.has_original_orders()) << seed;
        ASSERT_TRUE(cluster.operation().handover.reordered.empty()) << seed;
    }
}

}  // namespace

}  // namespace ballast::coordinator::test
