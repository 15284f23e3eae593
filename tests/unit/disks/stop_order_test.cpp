#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <set>

#include "coordinator/cli/up/stopper.hpp"
#include "coordinator/plan/stops/departures.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::cli {
namespace {

// Nodes are then stopped by a TERM to their ballast-init.
class StopOrderSilentAgent final : public agent_api::Agent {
  public:
    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest /*request*/,
                                                    std::chrono::milliseconds /*limit*/) override {
        co_return fail(ErrorKind::unreachable, "no agent");
    }
};

// As in Kafka, a broker that got its TERM exits only while a majority of the controllers runs.
class StopOrderMachine final : public Processes {
  public:
    std::vector<NodeIdentity> nodes;
    std::set<std::string> without_jvm;
    std::vector<std::string> log;

    InitFact find_init(const NodeFolder& folder) override {
        const auto pid = pid_of(folder.root);
        if (signalled_.contains(pid) && (node(pid).role != Role::kafka || has_quorum() ||
                                         without_jvm.contains(node(pid).name))) {
            exited_.insert(pid);
        }
        return exited_.contains(pid) ? InitFact{} : InitFact{InitFact::State::alive, {pid, 1}};
    }
    std::optional<Orphan> find_jvm(const NodeFolder& folder) override {
        return has_jvm(pid_of(folder.root)) ? std::optional(Orphan{}) : std::nullopt;
    }
    Result<void> terminate(const ProcessIdentity& process) override {
        log.push_back((controllers_.erase(process.pid) != 0 ? "end controller of " : "stop ") +
                      node(process.pid).name);
        signalled_.insert(process.pid);
        return {};
    }
    Result<ProcessIdentity> start_detached(const std::vector<std::string>& argv,
                                           const std::filesystem::path& /*log*/) override {
        log.push_back(argv.at(1) + " " + argv.back());
        controllers_.insert(pid_of(argv.back()));
        return ProcessIdentity{pid_of(argv.back()), 1};
    }
    std::optional<int> ended(const ProcessIdentity& process) override {
        return controllers_.contains(process.pid) ? std::nullopt : std::optional(0);
    }
    std::vector<Result<ToolOutcome>> run(const std::vector<ToolCommand>& /*commands*/,
                                         const std::function<bool()>& /*broken_off*/) override {
        return {};
    }

  private:
    std::set<pid_t> signalled_;
    std::set<pid_t> exited_;
    std::set<pid_t> controllers_;

    pid_t pid_of(const std::string& name) const {
        return static_cast<pid_t>(std::ranges::find(nodes, name, &NodeIdentity::name) -
                                  nodes.begin());
    }
    const NodeIdentity& node(pid_t pid) const { return nodes.at(static_cast<std::size_t>(pid)); }
    bool has_jvm(pid_t pid) const {
        return controllers_.contains(pid) ||
               (!exited_.contains(pid) && !without_jvm.contains(node(pid).name));
    }
    bool has_quorum() const {
        const auto& quorum = nodes.back().quorum;
        const auto voting = std::ranges::count_if(nodes, [&](const NodeIdentity& each) {
            return each.quorum.has_controller(each.id) && has_jvm(pid_of(each.name));
        });
        return 2 * voting > std::ssize(quorum.controllers);
    }
};

class StopOrder : public ::testing::Test {
  protected:
    StopOrderMachine machine_;

    void lay_out(int brokers, int combined, int controllers = 0, int zookeepers = 0) {
        document::Document document;
        document.kafka.replicas = brokers;
        document.controllers.replicas = controllers;
        document.zookeeper.replicas = zookeepers;
        LayoutInput input;
        input.quorum.cluster_id = "id";
        input.quorum.controllers = combined;
        machine_.nodes = lay_out_nodes(document, input);
    }

    // How many nodes have stopped.
    std::size_t stop(std::chrono::milliseconds limit = std::chrono::seconds(20)) {
        std::vector<StopTarget> targets;
        targets.reserve(machine_.nodes.size());
        for (const auto& node : machine_.nodes) {
            targets.push_back({node, {node.name}});
        }
        const SystemClock clock;
        Terminal terminal{{},
                          {.out = [](std::string_view) { return true; },
                           .err = [](std::string_view) { return true; },
                           .read_line = [] { return std::nullopt; },
                           .width = [] { return 80U; }}};
        const agent_api::Agents agents = [](const NodeIdentity&) {
            return std::make_unique<StopOrderSilentAgent>();
        };
        boost::asio::io_context io{1};
        StopResult result;
        boost::asio::co_spawn(io,
                              stop_nodes({.agents = agents,
                                          .processes = machine_,
                                          .clock = clock,
                                          .terminal = terminal,
                                          .deadline = clock.steady() + limit,
                                          .hurry = [] { return false; },
                                          .leave = [] { return false; },
                                          .quorum_patience = std::chrono::milliseconds(100)},
                                         std::move(targets)),
                              [&](const std::exception_ptr& thrown, StopResult finished) {
                                  EXPECT_FALSE(thrown);
                                  result = std::move(finished);
                              });
        io.run();
        return result.stopped.size();
    }
};

TEST_F(StopOrder, TheOnlyControllerStopsAfterTheOtherBroker) {
    lay_out(2, 1);
    EXPECT_EQ(stop(), 2U);
    EXPECT_THAT(machine_.log, testing::ElementsAre("stop kafka-1", "stop kafka-0"));
}

TEST_F(StopOrder, InAMigrationZooKeeperStopsAfterTheControllers) {
    lay_out(1, 0, 1, 1);
    EXPECT_EQ(stop(), 3U);
    EXPECT_THAT(machine_.log,
                testing::ElementsAre("stop kafka-0", "stop controller-100", "stop zookeeper-1"));
}

TEST_F(StopOrder, TheLastCombinedNodeGetsItsQuorumBack) {
    lay_out(4, 3);
    EXPECT_EQ(stop(), 4U);
    EXPECT_THAT(machine_.log,
                testing::ElementsAre("stop kafka-3", "stop kafka-0", "stop kafka-1", "stop kafka-2",
                                     "controller-only kafka-0", "controller-only kafka-1",
                                     "end controller of kafka-0", "end controller of kafka-1"));
}

TEST_F(StopOrder, ANodeThatWasNotRunningIsNeverStartedForTheQuorum) {
    lay_out(5, 5);
    machine_.without_jvm = {"kafka-0"};
    EXPECT_EQ(stop(), 5U);
    EXPECT_THAT(machine_.log, testing::Contains("controller-only kafka-1"));
    EXPECT_THAT(machine_.log, testing::Not(testing::Contains("controller-only kafka-0")));
}

// On machines and in Kubernetes each node asks the coordinator before it stops.
TEST(StopOrderOfDepartures, ACombinedNodeWaitsForALeavingBrokerAndNotTheReverse) {
    const auto view = coordinator::test::quorum_of(4, 3, {});
    const auto waits = [&](const char* first, const char* second) {
        coordinator::Departures departures;
        departures.ask(view, first, view.now);
        return std::ranges::count(departures.ask(view, second, view.now).blockers, "BROKERS_FIRST",
                                  &coordinator::Blocker::code) != 0;
    };
    EXPECT_TRUE(waits("kafka-3", "kafka-0"));
    EXPECT_FALSE(waits("kafka-0", "kafka-3"));
    EXPECT_FALSE(waits("kafka-0", "kafka-1"));
}

}  // namespace
}  // namespace ballast::cli
