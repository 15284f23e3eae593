// Simulates an upgrade of an attached cluster, second by second, with commands that go wrong.
#include <gmock/gmock.h>

#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/platform/attached/node_restart.hpp"
#include "tests/unit/existing/attached_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

class AttachedRoll : public testing::TestWithParam<int> {
  protected:
    struct Process {
        std::string version = "3.9";
        int down_for = 0;
        int silent_for = 0;  // The leader lists it as in sync for four seconds.
        std::uint64_t epoch = 0;
        NodeRestart restart = {};
        int since_command = 0;
    };
    std::map<std::string, Process> processes;
    std::shared_ptr<Agentless> state = std::make_shared<Agentless>();
    std::function<void(const std::string&)> command = [this](const std::string& name) {
        restart(name);
    };
    std::vector<std::string> restarted;
    std::ptrdiff_t most_down = 0;
    OperationBook book;
    RuntimeState runtime;
    SteadyTime now = SteadyTime{} + std::chrono::hours{1};

    // The parameter is the time of a restart, which may be shorter than the leader needs to notice.
    void restart(const std::string& name, const char* version = "4.4", int seconds = GetParam()) {
        processes[name].version = version;
        processes[name].down_for = seconds;
        restarted.push_back(name);
    }

    void observe(NodeView& seen) {
        auto& one = processes[seen.name];
        const bool is_down = one.down_for > 0;
        const PortReading port{is_down ? PortState::refused : PortState::answers};
        const auto fetching = is_down ? Fetching::no : Fetching::yes;
        one.restart = follow_restart(
            one.restart, {.presence = controller_presence(port, fetching, one.restart.has_left()),
                          .since_exit = std::chrono::seconds{one.since_command},
                          .exit_status = 0});
        if (!one.restart.failure.empty()) {
            state->failed_restarts[one.restart.command_id] = one.restart.failure;
        }
        seen.state = !one.restart.is_active   ? controller_state(port, fetching, true).state
                     : one.restart.has_left() ? "STARTING"
                                              : "DRAINING";
        seen.ready = seen.state == "SERVING";
        seen.incarnation = seen.state == "STOPPED" ? "" : one.restart.incarnation;
        seen.version = is_down ? "" : one.version;
        seen.epoch = one.epoch;
        seen.heard = now;
        seen.canary_problem = "it is off";
    }

    ClusterView look() {
        auto view = attached_cluster("3.9");
        view.agentless = state;
        view.kafka.taken = view.kafka.quorum.taken = view.now = now;
        std::ranges::for_each(view.nodes, [this](NodeView& seen) { observe(seen); });
        for (auto& voter : view.kafka.quorum.voters) {
            voter.follows = processes[fmt::format("controller-{}", voter.id)].silent_for < 4;
        }
        std::erase_if(view.kafka.brokers, [&](const auto& broker) {
            return processes[fmt::format("kafka-{}", broker.id)].down_for > 0;
        });
        return view;
    }

    void obey(const Order& order) {
        auto& one = processes[node_of(order)];
        one.epoch = 1;
        const auto* const stop = std::get_if<RestartOrder>(&order);
        if (stop != nullptr && stop->command_id != one.restart.command_id) {
            one.restart = {.command_id = stop->command_id,
                           .incarnation = one.restart.incarnation,
                           .is_active = true};
            one.since_command = 0;
            command(stop->node);
        }
        note_answer(runtime, order, OrderState::accepted);
    }

    const Operation& run() {
        if (book.all().empty()) {
            EXPECT_TRUE(book.begin({.work = {.options = {.kafka_version = "4.4.0"}}}, look(), {}));
        }
        auto& operation = *book.worker();
        for (int second = 0; second < 3600 && acts(operation.state); ++second) {
            const auto view = look();
            for (const auto& order :
                 advance(operation, runtime, {.view = view, .epoch = 1, .now = now, .wall = {}})
                     .orders) {
                obey(order);
            }
            most_down = std::max(most_down, std::ranges::count_if(processes, [](const auto& one) {
                                     return one.second.down_for > 0;
                                 }));
            now += std::chrono::seconds{1};
            for (auto& [name, one] : processes) {
                one.down_for = std::max(0, one.down_for - 1);
                one.silent_for = one.down_for > 0 ? one.silent_for + 1 : 0;
                ++one.since_command;
            }
        }
        EXPECT_LE(most_down, 1);
        return operation;
    }

    void expect_halt(const char* words, std::size_t restarts) {
        const auto& operation = run();
        EXPECT_EQ(operation.state, OperationState::halted);
        EXPECT_THAT(operation.message, testing::HasSubstr(words));
        EXPECT_EQ(restarted.size(), restarts);
    }
};

TEST_P(AttachedRoll, RestartsTheFollowersThenTheLeaderThenTheBrokers) {
    EXPECT_EQ(run().state, OperationState::done);
    EXPECT_THAT(restarted, testing::ElementsAre("controller-101", "controller-102",
                                                "controller-100", "kafka-0", "kafka-1", "kafka-2"));
}

TEST_P(AttachedRoll, HaltsIfTheCommandRestartsNothing) {
    command = [](const std::string&) {};
    expect_halt("was not seen to stop", 0);
}

TEST_P(AttachedRoll, HaltsIfTheCommandRestartsAnotherController) {
    command = [this](const std::string&) { restart("controller-102"); };
    expect_halt("was not seen to stop", 1);
}

TEST_P(AttachedRoll, HaltsIfAControllerDoesNotReturn) {
    command = [this](const std::string& name) { restart(name, "4.4", 100'000); };
    expect_halt("controller-101 did not come back", 1);
}

TEST_P(AttachedRoll, HaltsAtABrokerWithTheOldVersionAndTriesItAgainAfterAResume) {
    command = [this](const std::string& name) { restart(name, name == "kafka-0" ? "3.9" : "4.4"); };
    expect_halt("kafka-0 was restarted, but runs Kafka 3.9", 4);
    command = [this](const std::string& name) { restart(name); };
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::resume, "test", {}));
    EXPECT_EQ(run().state, OperationState::done);
    EXPECT_EQ(std::ranges::count(restarted, "kafka-0"), 2);
}

INSTANTIATE_TEST_SUITE_P(Seconds, AttachedRoll, testing::Values(2, 4, 30));

}  // namespace
}  // namespace ballast::coordinator::test
