// What a node reports after its JVM has crashed.
#include <gtest/gtest.h>

#include <csignal>

#include "tests/unit/node/node_simulation.hpp"

namespace ballast::agent {
namespace {

TEST(Node, DoesNotCallTheStartAfterACrashUsual) {
    test::NodeSimulation sim;
    const auto reason_in_start = [&sim] {
        sim.prepared();
        sim.jvm_started();
        sim.node.on_health({.code = "NOT_LISTENING", .reason = "the port is not open"});
        return sim.node.report().reason;
    };
    sim.node.on_no_jvm(test::NodeSimulation::kInit);
    EXPECT_EQ(reason_in_start(), "the port is not open yet, as usual during a start");
    sim.serving();
    sim.exited(0, SIGKILL);
    sim.fire_timer();
    EXPECT_EQ(reason_in_start(), "the port is not open yet");
}

}  // namespace
}  // namespace ballast::agent
