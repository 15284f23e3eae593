// What a coordinator's operation makes of a node.
#include <gmock/gmock.h>
#include <signal.h>

#include "common/agent_api/stop_purpose.hpp"
#include "tests/unit/node/node_simulation.hpp"

namespace ballast::agent {
namespace {

using test::NodeSimulation;
using ::testing::HasSubstr;

TEST(Node, KnowsWhatItWasStoppedForWhateverTheReasonSays) {
    const auto reason = agent_api::maintenance_reason("b");
    NodeSimulation sim(NodeSimulation::stopped(reason));
    sim.node.on_no_jvm(NodeSimulation::kInit);
    const auto purpose_after = [&](const std::optional<std::string>& purpose) {
        const Command stop{.id = "s", .verb = Verb::stop, .reason = reason, .stopped_for = purpose};
        sim.node.record(agent_api::parse_command(to_json(stop)).value(), "ops");
        EXPECT_EQ(sim.node.journal().intent.stopped_for, purpose.value_or(""))
            << "the next agent must not take it from the reason";
        return stop_purpose(sim.node.report());
    };
    EXPECT_EQ(purpose_after(""), "");
    EXPECT_EQ(purpose_after(std::nullopt), "");
    EXPECT_EQ(purpose_after("maintenance:c"), "maintenance:c");
    sim.command(Verb::start);
    EXPECT_EQ(sim.node.report().stopped_for, "");
}

TEST(Node, BelongsToAnOperationFromItsRestartUntilItServesOrWaitsForAPerson) {
    const Command stop{.id = "s", .verb = Verb::stop};
    NodeSimulation sim;
    sim.bring_up();
    EXPECT_TRUE(sim.node.check_operation(stop));
    const Command restart{.id = "r", .verb = Verb::restart, .reason = "roll-3", .epoch = 5};
    sim.node.record(restart, "coordinator");
    sim.node.carry_out(restart, "coordinator");
    const auto refused = sim.node.check_operation(stop);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, "OPERATION_OWNS_NODE");
    EXPECT_THAT(refused.error().message, HasSubstr("roll-3"));
    EXPECT_TRUE(sim.node.check_operation({.id = "d", .verb = Verb::shutdown})) << "ballast down";
    EXPECT_TRUE(sim.node.check_operation({.id = "h", .verb = Verb::hold})) << "the way out";
    EXPECT_TRUE(sim.node.check_operation({.id = "n", .verb = Verb::restart, .epoch = 5}));
    sim.exited(143);
    sim.prepared();
    sim.jvm_started();
    EXPECT_FALSE(sim.node.check_operation(stop));
    sim.serving();
    EXPECT_TRUE(sim.node.check_operation(stop));
    sim.command(Verb::stop);
    sim.exited(143);
    EXPECT_TRUE(sim.node.check_operation({.id = "a", .verb = Verb::start})) << "it was over";
}

TEST(Node, WhatAPersonHasStoppedAfterAFailedOperationIsHisToStart) {
    NodeSimulation sim;
    sim.bring_up();
    const Command restart{.id = "r", .verb = Verb::restart, .reason = "roll-3", .epoch = 5};
    sim.node.record(restart, "coordinator");
    sim.node.carry_out(restart, "coordinator");
    sim.exited(143);
    sim.must(StartStep::hold, "DISK_FULL");
    const Command stop{.id = "s", .verb = Verb::stop};
    ASSERT_TRUE(sim.node.check_operation(stop));
    sim.node.record(stop, "alice");
    sim.node.carry_out(stop, "alice");
    const Command start{.id = "a", .verb = Verb::start};
    ASSERT_TRUE(sim.node.check_operation(start));
    sim.node.record(start, "alice");
    sim.node.carry_out(start, "alice");
    EXPECT_TRUE(sim.node.check_operation({.id = "b", .verb = Verb::stop}));
    EXPECT_EQ(sim.saved.operation, "");
}

TEST(Node, KillsWhenAStopTakesTooLongAlsoAfterItsAgentsRestart) {
    NodeSimulation first;
    first.bring_up();
    first.command(Verb::stop, "now", std::chrono::seconds{60});
    NodeSimulation second(first.node.journal());
    second.node.on_adopted(NodeSimulation::kInit, {{101, 5}, {}});
    second.serving();
    second.fire_timer();
    second.fire_timer();
    EXPECT_THAT(second.signals, ::testing::ElementsAre(SIGTERM, SIGKILL));
}

TEST(Node, SaysWhenAJvmCannotGiveAThreadDumpYet) {
    NodeSimulation sim;
    sim.bring_up();
    EXPECT_EQ(sim.command_state(sim.command(Verb::thread_dump)), "done");
    sim.handles_signals = false;
    EXPECT_EQ(sim.command_state(sim.command(Verb::thread_dump)), "failed");
}

TEST(Node, BelongsToAnOperationAlsoAfterItsAgentsRestart) {
    NodeSimulation first;
    first.bring_up();
    const Command restart{.id = "r", .verb = Verb::restart, .reason = "roll-3", .epoch = 5};
    first.node.record(restart, "coordinator");
    first.node.carry_out(restart, "coordinator");
    NodeSimulation second(first.saved);
    second.node.on_adopted(NodeSimulation::kInit, {{101, 5}, {}});
    EXPECT_FALSE(second.node.check_operation({.id = "s", .verb = Verb::stop}));
}

TEST(Node, IsNotStartedByAnOperationThatAPersonStopped) {
    NodeSimulation sim;
    sim.bring_up();
    sim.command(Verb::stop);
    const auto refused = sim.node.check_operation(
        {.id = "r", .verb = Verb::restart, .reason = "roll-3", .epoch = 5});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, "STOPPED_ON_PURPOSE");
}

TEST(Node, DoesNotObeyAnOrderWhoseRecordTookTooLongToKeep) {
    NodeSimulation sim;
    sim.bring_up();
    const Command restart{.id = "r",
                          .verb = Verb::restart,
                          .reason = "roll-3",
                          .epoch = 5,
                          .expires = sim.clock.wall() + std::chrono::seconds{10}};
    ASSERT_TRUE(sim.node.admit(restart, {.name = "coordinator", .coordinator = true}));
    sim.node.record(restart, "coordinator");
    sim.clock.advance(std::chrono::seconds{11});
    EXPECT_FALSE(sim.node.carry_out(restart, "coordinator"));
    EXPECT_THAT(sim.signals, ::testing::IsEmpty());
    EXPECT_EQ(sim.command_state(restart), "failed");
    EXPECT_FALSE(sim.saved.pending) << "the next agent does not obey it either";
    EXPECT_TRUE(sim.node.check_operation({.id = "s", .verb = Verb::stop}));
}

}  // namespace
}  // namespace ballast::agent
