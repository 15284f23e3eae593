#include "coordinator/agents/view_keeper.hpp"

#include <gmock/gmock.h>

#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast::coordinator {
namespace {

using test::FakeAgent;
using test::node_report;
using test::Trouble;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

constexpr const char* kServer =
    R"({"serving":true,"mode":"follower","version":"3.8.4","zxid":"0x5","latency_avg_ms":0.5,
        "latency_max_ms":1.0,"connections":3,"outstanding":0,"synced_followers":null,
        "pending_syncs":null})";

class Keeper : public ::testing::Test {
  protected:
    void start(int brokers, int servers, PollTimes times = {.period = 20ms, .answer = 100ms}) {
        std::vector<WatchedNode> nodes;
        for (int id = 1; id <= servers; ++id) {
            nodes.push_back(watched(Role::zookeeper, id));
            agents_[nodes.back().name]->server = kServer;
        }
        for (int id = brokers - 1; id >= 0; --id) {
            nodes.push_back(watched(Role::kafka, id));
            kafka_.racks[id] = "a";
        }
        keeper_ = std::make_unique<ViewKeeper>(io_.get_executor(), clock_, "demo", std::move(nodes),
                                               times);
        keeper_->start();
    }
    WatchedNode watched(Role role, int id) {
        const std::string text(to_string(role));
        auto agent = std::make_unique<FakeAgent>(kafka_, id);
        agent->report = node_report(text, id);
        agents_[text + "-" + std::to_string(id)] = agent.get();
        return {.name = text + "-" + std::to_string(id),
                .role = role,
                .id = id,
                .address = "127.0.0.1",
                .agent = std::move(agent)};
    }
    bool eventually(const std::function<bool(const ClusterView&)>& holds) {
        const auto end = std::chrono::steady_clock::now() + 10s;
        while (!holds(keeper_->view())) {
            if (std::chrono::steady_clock::now() > end) {
                return false;
            }
            io_.run_one_for(50ms);
        }
        return true;
    }
    static bool whole(const ClusterView& view) {
        const auto heard = [](const auto& one) { return one.heard.has_value(); };
        return view.kafka.taken && std::ranges::all_of(view.nodes, heard) &&
               std::ranges::all_of(view.zookeeper, heard);
    }
    void run_for(std::chrono::milliseconds time) {
        const auto end = std::chrono::steady_clock::now() + time;
        while (std::chrono::steady_clock::now() < end) {
            io_.run_one_until(end);
        }
    }

    boost::asio::io_context io_{1};
    SystemClock clock_;
    test::FakeKafka kafka_;
    std::map<std::string, FakeAgent*> agents_;
    std::unique_ptr<ViewKeeper> keeper_;
};

TEST_F(Keeper, PutsAViewTogether) {
    kafka_.topics["orders"] = {.partitions = {{{0, 1, 2}, {0, 1, 2}, {}, {}}}};
    start(3, 3);
    const auto& first = keeper_->view();
    EXPECT_FALSE(first.nodes[0].heard);
    EXPECT_FALSE(first.kafka.taken);
    ASSERT_TRUE(eventually(whole));
    const auto& view = keeper_->view();
    EXPECT_EQ(view.cluster, "demo");
    std::vector<std::string> names;
    for (const auto& node : view.nodes) {
        names.push_back(node.name);
    }
    EXPECT_THAT(names, ::testing::ElementsAre("kafka-0", "kafka-1", "kafka-2", "zookeeper-1",
                                              "zookeeper-2", "zookeeper-3"));
    EXPECT_EQ(view.kafka.partitions.partitions(), 1U);
    EXPECT_EQ(view.zookeeper[2].id, 3);
    EXPECT_EQ(view.zookeeper[2].mode, "follower");
}

TEST_F(Keeper, TakesOtherNodesWithoutForgettingThoseThatStay) {
    start(3, 3);
    ASSERT_TRUE(eventually(whole));
    auto* const staying = keeper_->agent("kafka-0");
    auto* const leaving = keeper_->agent("kafka-1");
    std::vector<WatchedNode> nodes;
    for (const int id : {0, 2, 3}) {
        nodes.push_back(watched(Role::kafka, id));
    }
    nodes.push_back(watched(Role::zookeeper, 1));
    kafka_.racks[3] = "a";
    keeper_->set_nodes(std::move(nodes));
    ASSERT_TRUE(eventually([](const ClusterView& view) { return view.nodes.size() == 4; }));
    EXPECT_TRUE(keeper_->view().nodes[0].heard);
    ASSERT_TRUE(eventually(whole));
    EXPECT_EQ(keeper_->view().nodes[2].name, "kafka-3");
    EXPECT_EQ(keeper_->view().zookeeper.size(), 1U);
    EXPECT_EQ(keeper_->agent("kafka-0"), staying);
    EXPECT_EQ(keeper_->agent("kafka-1"), leaving) << "a call to it may still be in progress";
}

TEST_F(Keeper, KeepsItFresh) {
    start(3, 1);
    ASSERT_TRUE(eventually(whole));
    for (int i = 0; i < 20; ++i) {
        run_for(20ms);
        const auto& view = keeper_->view();
        for (const auto& node : view.nodes) {
            EXPECT_LT(view.now - *node.heard, 1s);
        }
        EXPECT_LT(view.now - *view.kafka.taken, 1s);
    }
}

TEST_F(Keeper, SilentAgentsKeepTheirLastFactsWithTheirAge) {
    start(2, 1);
    ASSERT_TRUE(eventually(whole));
    agents_["kafka-1"]->trouble = Trouble::silent;
    agents_["zookeeper-1"]->trouble = Trouble::unreachable;
    ASSERT_TRUE(eventually([](const auto& view) {
        return !view.nodes[1].silence.empty() && !view.zookeeper[0].silence.empty();
    }));
    const auto heard = *keeper_->view().nodes[1].heard;
    run_for(300ms);
    const auto& view = keeper_->view();
    EXPECT_EQ(view.nodes[1].heard, heard);
    EXPECT_EQ(view.nodes[1].state, "SERVING");
    EXPECT_GT(view.now - heard, 200ms);
    EXPECT_EQ(view.nodes[0].silence, "");
    EXPECT_GT(*view.nodes[0].heard, heard);
    agents_["kafka-1"]->trouble = Trouble::none;
    EXPECT_TRUE(eventually([](const auto& now) { return now.nodes[1].silence.empty(); }));
}

TEST_F(Keeper, AnotherNodesReportIsNoReport) {
    start(2, 0);
    agents_["kafka-1"]->report = node_report("kafka", 0);
    ASSERT_TRUE(eventually([](const auto& view) { return view.nodes[0].heard.has_value(); }));
    run_for(100ms);
    EXPECT_FALSE(keeper_->view().nodes[1].heard);
    EXPECT_THAT(keeper_->view().nodes[1].silence, HasSubstr("but it is kafka-0 of cluster"));
}

TEST_F(Keeper, AServerThatNobodyListensForIsKnownNotToServe) {
    start(1, 1);
    ASSERT_TRUE(eventually(whole));
    agents_["zookeeper-1"]->server.clear();
    ASSERT_TRUE(eventually([](const auto& view) { return !view.zookeeper[0].serving; }));
    EXPECT_EQ(keeper_->view().zookeeper[0].mode, "");
    EXPECT_TRUE(keeper_->view().zookeeper[0].heard);
}

TEST_F(Keeper, CatchesUpWithWhatWasTrueWhenItWasAsked) {
    start(3, 1, {.period = 5s, .answer = 100ms});
    ASSERT_TRUE(eventually(whole));
    agents_["kafka-1"]->report = node_report("kafka", 1);
    agents_["zookeeper-1"]->server.clear();
    kafka_.racks.erase(1);
    const auto question = clock_.steady();
    test::run(io_, keeper_->catch_up(10s));
    EXPECT_LT(clock_.steady() - question, 2s) << "nobody waited for the next turn";
    const auto& view = keeper_->view();
    for (const auto& node : view.nodes) {
        EXPECT_GE(*node.heard, question) << node.name;
    }
    EXPECT_FALSE(view.zookeeper[0].serving);
    EXPECT_GE(*view.kafka.taken, question);
    EXPECT_EQ(view.kafka.brokers.size(), 2U);
}

TEST_F(Keeper, CatchesUpTwiceInARowWithoutWaitingForTheNextPoll) {
    start(3, 1, {.period = 8s, .answer = 100ms});
    ASSERT_TRUE(eventually(whole));
    for (int i = 0; i < 3; ++i) {
        const auto question = clock_.steady();
        test::run(io_, keeper_->catch_up(4s));
        EXPECT_GE(*keeper_->view().nodes[1].heard, question);
    }
}

TEST_F(Keeper, TellsAtOnceThatANodeHasChanged) {
    start(3, 1);
    ASSERT_TRUE(eventually(whole));
    bool is_told = false;
    keeper_->on_change([&] { is_told = true; });
    agents_["kafka-1"]->trouble = Trouble::unreachable;
    EXPECT_TRUE(eventually([&](const ClusterView& /*view*/) { return is_told; }));
}

TEST_F(Keeper, CatchesUpWithoutThoseWhoAreSilentAndNotForEver) {
    start(2, 0, {.period = 20ms, .answer = 50ms});
    ASSERT_TRUE(eventually(whole));
    agents_["kafka-1"]->trouble = Trouble::silent;
    test::run(io_, keeper_->catch_up(10s));
    EXPECT_NE(keeper_->view().nodes[1].silence, "");
    agents_["kafka-0"]->silent_keys = {3};  // Metadata
    const auto begun = clock_.steady();
    test::run(io_, keeper_->catch_up(200ms));
    EXPECT_LT(clock_.steady() - begun, 5s);
}

TEST_F(Keeper, MayBeDestroyedAtAnyMoment) {
    for (int i = 0; i < 30; ++i) {
        start(3, 2, {.period = 5ms, .answer = 20ms});
        agents_["kafka-2"]->trouble = i % 2 == 0 ? Trouble::silent : Trouble::rubbish;
        run_for(std::chrono::milliseconds(i));
        keeper_.reset();
        io_.restart();
        io_.run_for(5s);
        ASSERT_TRUE(io_.stopped()) << "something goes on";
        io_.restart();
    }
}

TEST_F(Keeper, FollowsSomeTopicsWithoutReadingTheOthers) {
    const test::FakeTopic before{
        .partitions = {{{0, 1}, {0, 1}, {}, {}}, {{1, 0}, {1, 0}, {}, {}}}};
    kafka_.topics = {{"a", before}, {"moving", before}, {"z", before}};
    kafka_.topics["z"].partitions[1] = {{1, 0, 2}, {1, 0}, {2}, {}};
    start(3, 1, {.period = 30s, .answer = 100ms});
    ASSERT_TRUE(eventually(whole));
    const auto& kafka = keeper_->view().kafka;
    const auto taken = kafka.taken;
    const auto partition = [&](const std::string& name) {
        std::size_t place = 0;
        while (kafka.partitions.name(place) != name) {
            ++place;
        }
        return kafka.partitions.at(place);
    };
    kafka_.topics["a"].partitions[0].isr = {0};
    kafka_.topics["moving"].partitions[0] = {{0, 1, 2}, {1, 0}, {2}, {}};
    test::run(io_, keeper_->follow({"moving"}, 5s));
    EXPECT_EQ(kafka.taken, taken) << "a stop must not take this for a snapshot";
    EXPECT_GT(kafka.followed, taken);
    EXPECT_THAT(partition("moving-0").replicas, ::testing::ElementsAre(0, 1, 2));
    EXPECT_EQ(partition("moving-0").adding, 0b100U);
    EXPECT_EQ(partition("moving-0").leader, 1);
    EXPECT_THAT(partition("moving-1").replicas, ::testing::ElementsAre(1, 0));
    EXPECT_EQ(partition("a-0").isr, 0b11U);
    EXPECT_EQ(partition("z-1").adding, 0b100U);

    kafka_.topics["moving"].partitions[0] = {{2, 1}, {1, 2}, {}, {}};
    test::run(io_, keeper_->follow({"moving"}, 5s));
    EXPECT_THAT(partition("moving-0").replicas, ::testing::ElementsAre(2, 1));
    EXPECT_EQ(partition("moving-0").adding, 0U);
    EXPECT_EQ(kafka.taken, taken);
}

TEST_F(Keeper, TakesASnapshotIfAFollowedTopicOrTheControllerHasChanged) {
    kafka_.topics["moving"] = {.partitions = {{{0, 1}, {0, 1}, {}, {}}}};
    start(3, 1, {.period = 2s, .answer = 100ms});
    ASSERT_TRUE(eventually(whole));
    kafka_.topics["moving"].partitions.push_back({{0, 1}, {0, 1}, {}, {}});
    test::run(io_, keeper_->follow({"moving"}, 5s));
    EXPECT_EQ(keeper_->view().kafka.partitions.partitions(), 2U);
    kafka_.controller = 1;
    test::run(io_, keeper_->follow({"moving"}, 5s));
    EXPECT_EQ(keeper_->view().kafka.controller, 1);
}

TEST_F(Keeper, RestsUntilANodeChangesOrSomebodyAsks) {
    start(3, 1, {.period = 20ms, .answer = 1s, .fresh = 100ms});
    const auto rests = [](const ClusterView& view) { return view.is_at_rest; };
    ASSERT_TRUE(eventually(rests));
    EXPECT_EQ(keeper_->view().metadata_fresh, 160ms);
    const auto question = clock_.steady();
    test::run(io_, keeper_->catch_up(5s));
    EXPECT_GE(keeper_->view().kafka.taken, question);
    EXPECT_EQ(keeper_->view().metadata_fresh, 100ms);
    ASSERT_TRUE(eventually(rests));
    agents_["kafka-1"]->trouble = Trouble::unreachable;
    EXPECT_TRUE(eventually(std::not_fn(rests)));
}

}  // namespace
}  // namespace ballast::coordinator
