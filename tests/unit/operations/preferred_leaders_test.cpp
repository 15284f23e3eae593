#include "coordinator/operations/leaders/preferred_leaders.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/operations/small_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

// kafka-0 should lead both partitions; brokers restart without an operation.
class PreferredLeaders : public ::testing::Test {
  protected:
    SmallCluster cluster{3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}, {{0, 2, 1}, {0, 2, 1}}}}}};
    LeaderWatch watch;
    std::vector<std::string> events;
    std::function<void(ClusterView&)> change = [](ClusterView&) {};

    // What a person's `node start`, or the agent after a crash, does.
    void restart(const std::string& name) {
        auto& node = cluster.nodes.at(name);
        ++node.life;
        node.starts_in = 5;
        node.in_sync_in = 8;
        node.leads = false;
    }
    void tick() {
        auto view = cluster.view();
        change(view);
        const auto step =
            look_after_leaders(watch, {.view = view, .epoch = 0, .now = cluster.now, .wall = {}});
        events.insert(events.end(), step.events.begin(), step.events.end());
        for (const auto& order : step.orders) {
            EXPECT_TRUE(std::holds_alternative<ElectionOrder>(order));
            EXPECT_TRUE(cluster.obey(order, 0));
        }
        cluster.pass();
    }
    void run(int seconds) {
        for (int i = 0; i < seconds; ++i) {
            tick();
        }
    }
};

TEST_F(PreferredLeaders, ReturnToABrokerThatWasStartedByHand) {
    run(10);
    EXPECT_THAT(events, IsEmpty()) << "nothing is to be done";
    restart("kafka-0");
    run(8);
    EXPECT_THAT(cluster.elections, IsEmpty()) << "not before it is in sync";
    run(20);
    EXPECT_THAT(cluster.elections, SizeIs(1));
    EXPECT_THAT(events,
                ElementsAre(HasSubstr("electing the preferred leaders of 2 partitions on kafka-0"),
                            HasSubstr("restored on kafka-0")));
}

TEST_F(PreferredLeaders, ReturnAlsoWhereTheNextCoordinatorLooks) {
    restart("kafka-0");
    run(7);
    watch = {};
    run(20);
    EXPECT_THAT(cluster.elections, SizeIs(1));
}

TEST_F(PreferredLeaders, AreMovedOnceForEachStart) {
    restart("kafka-0");
    run(30);
    cluster.nodes.at("kafka-0").leads = false;  // somebody wants it so
    run(60);
    EXPECT_THAT(cluster.elections, SizeIs(1));
    restart("kafka-0");
    run(30);
    EXPECT_THAT(cluster.elections, SizeIs(2));
}

TEST_F(PreferredLeaders, AreGivenUpWhereTheyDoNotCome) {
    cluster.obeys_elections = false;
    restart("kafka-0");
    run(120);
    EXPECT_THAT(events,
                ElementsAre(HasSubstr("partitions on kafka-0"), HasSubstr("did not return")));
    const auto tried = cluster.elections.size();
    run(60);
    EXPECT_THAT(cluster.elections, SizeIs(tried));
}

TEST_F(PreferredLeaders, ReturnAfterALongInterruption) {
    cluster.obeys_elections = false;
    restart("kafka-0");
    run(25);
    for (int second = 0; second < 70; ++second) {
        cluster.pass();
    }
    cluster.obeys_elections = true;
    run(10);
    EXPECT_THAT(events,
                ElementsAre(HasSubstr("partitions on kafka-0"), HasSubstr("restored on kafka-0")));
}

TEST_F(PreferredLeaders, StayWhereTheyAreWhileThatIsNotSafeOrNotWanted) {
    const std::pair<const char*, std::function<void(ClusterView&)>> reasons[]{
        {"its larger minimum would fail writes",
         [](ClusterView& view) {
             // One replica is out of sync: enough for the others' minimum, not for its own.
             view.kafka.partitions =
                 cluster_of(3, 3, {{"orders", kOfTheLeader, {{{0, 1, 2}, {1, 0}}}}})
                     .kafka.partitions;
             for (auto& broker : view.kafka.brokers) {
                 broker.min_isr = broker.id == 0 ? 3 : 2;
             }
         }},
        {"on hold", [](ClusterView& view) { node(view, "kafka-0").on_hold = true; }},
        {"another broker stops",
         [](ClusterView& view) { node(view, "kafka-1").state = "DRAINING"; }},
        {"it lacks topics", [](ClusterView& view) { node(view, "kafka-0").topics_known = false; }},
        {"old metadata", [](ClusterView& view) { *view.kafka.taken -= std::chrono::minutes{1}; }},
        {"it serves for long",
         [](ClusterView& view) { node(view, "kafka-0").since -= std::chrono::hours{1}; }},
    };
    restart("kafka-0");
    run(7);
    for (const auto& [words, reason] : reasons) {
        watch = {};
        change = reason;
        run(30);
        EXPECT_THAT(cluster.elections, IsEmpty()) << words;
    }
    watch = {};
    change = [](ClusterView&) {};
    run(30);
    EXPECT_THAT(cluster.elections, SizeIs(1));
}

}  // namespace
}  // namespace ballast::coordinator::test
