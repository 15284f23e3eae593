#include "coordinator/plan/stops/departures.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/plan/evidence.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using std::chrono::seconds;
using testing::ElementsAre;
using testing::IsEmpty;

class Departure : public testing::Test {
  protected:
    Departure() {
        for (auto& node : view_.nodes) {
            node.incarnation = node.name + "/1";
        }
    }

    Answer ask(const char* node) { return departures_.ask(view_, node, view_.now).answer; }
    void pass(seconds time) {
        view_.now += time;
        view_.kafka.taken = view_.now;
        for (auto& node : view_.nodes) {
            node.heard = view_.now;
        }
        for (auto& server : view_.zookeeper) {
            server.heard = view_.now;
        }
    }
    void restart(const std::string& name) {
        for (auto& node : view_.nodes) {
            node.incarnation += node.name == name ? "/2" : "";
        }
    }
    void end(const std::string& name) {
        for (auto& node : view_.nodes) {
            if (node.name == name) {
                node.incarnation.clear();
                node.ready = false;
            }
        }
    }

    ClusterView view_ =
        test::cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}, {{1, 2, 0}, {1, 2, 0}}}}});
    Departures departures_;
};

TEST_F(Departure, IsAllowedToOneAfterTheOther) {
    EXPECT_EQ(ask("kafka-0"), Answer::yes);
    EXPECT_EQ(ask("kafka-1"), Answer::no) << "the view still has kafka-0";
    EXPECT_EQ(ask("kafka-0"), Answer::yes) << "it may ask again";
    pass(seconds{5});
    EXPECT_EQ(ask("kafka-1"), Answer::no);
    restart("kafka-0");
    pass(seconds{5});
    EXPECT_EQ(ask("kafka-1"), Answer::yes);
}

TEST_F(Departure, OfADecommissionedBrokerDelaysNobody) {
    auto drained = *find_node(view_, "kafka-0");
    drained.name = "kafka-9";
    drained.id = 9;
    view_.nodes.push_back(drained);
    view_.kafka.brokers.push_back({.id = 9});
    ASSERT_EQ(ask("kafka-9"), Answer::yes);
    view_.nodes.pop_back();
    view_.kafka.brokers.pop_back();
    EXPECT_EQ(ask("kafka-0"), Answer::yes);
}

TEST_F(Departure, OfDrainedBrokersIsAllowedTogether) {
    view_ = test::cluster_of(5, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    ASSERT_EQ(ask("kafka-4"), Answer::yes);
    view_.nodes.at(4).heard.reset();
    ASSERT_EQ(view_.nodes.at(4).name, "kafka-4");
    EXPECT_EQ(ask("kafka-3"), Answer::yes);
}

TEST_F(Departure, OfControllersWithoutAVoteIsAllowedTogether) {
    view_ = test::quorum_of(3, 3, {}, true);
    EXPECT_EQ(ask("controller-102"), Answer::yes);
    EXPECT_EQ(ask("controller-101"), Answer::no);
    view_.kafka.quorum.voters.resize(1);
    EXPECT_EQ(ask("controller-101"), Answer::yes);
}

TEST_F(Departure, OfWhoNeverCameBackIsForgotten) {
    EXPECT_EQ(ask("kafka-0"), Answer::yes);
    pass(Departures::kForget + seconds{1});
    EXPECT_EQ(ask("kafka-1"), Answer::yes);
}

TEST_F(Departure, OfAZooKeeperServerWaitsForTheBrokersThatLeave) {
    EXPECT_EQ(ask("kafka-0"), Answer::yes);
    EXPECT_EQ(ask("kafka-1"), Answer::no);
    const auto no = departures_.ask(view_, "zookeeper-1", view_.now);
    EXPECT_EQ(no.answer, Answer::no);
    EXPECT_THAT(test::codes(no.blockers), ElementsAre("BROKERS_FIRST"));
    end("kafka-0");
    end("kafka-1");
    const auto later = departures_.ask(view_, "zookeeper-1", view_.now);
    EXPECT_THAT(test::codes(later.blockers), testing::Not(testing::Contains("BROKERS_FIRST")));
}

TEST_F(Departure, OfAZooKeeperServerAloneWaitsForNobody) {
    EXPECT_EQ(ask("zookeeper-2"), Answer::yes);
    EXPECT_EQ(ask("zookeeper-3"), Answer::no) << "two of three";
}

TEST_F(Departure, OfWhatCanNeverBeSparedIsAllowed) {
    view_ = test::cluster_of(1, 1, {{"orders", 1, {{{0}, {0}}}}});
    EXPECT_EQ(ask("kafka-0"), Answer::yes);
}

TEST_F(Departure, OfWhomTheClusterNoLongerHasNeedsNoOther) {
    view_.nodes.erase(view_.nodes.begin() + 2);  // kafka-2, with its replicas
    EXPECT_NE(ask("kafka-2"), Answer::yes);
    EXPECT_EQ(ask("kafka-3"), Answer::yes) << "it has none";
    view_.kafka.taken.reset();
    EXPECT_NE(ask("kafka-3"), Answer::yes) << "as far as is known";
}

}  // namespace
}  // namespace ballast::coordinator
