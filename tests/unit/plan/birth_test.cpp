#include "coordinator/plan/changes/birth.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

constexpr SteadyTime kNow{1h};

NodeView server(int id, std::optional<bool> born, std::chrono::seconds age = 0s) {
    NodeView node;
    node.name = "zookeeper-" + std::to_string(id);
    node.role = Role::zookeeper;
    node.id = id;
    node.heard = kNow - age;
    node.born = born;
    return node;
}
Result<bool> judge(std::vector<NodeView> nodes) {
    nodes.push_back({.name = "kafka-0", .role = Role::kafka, .silence = "its host is not there"});
    return judge_birth({.cluster = "demo", .now = kNow, .nodes = std::move(nodes)},
                       Role::zookeeper);
}

TEST(Birth, IsWhenAllServersSayThatNoneEverServed) {
    EXPECT_TRUE(judge({server(1, false), server(2, false), server(3, false)}).value());
}

TEST(Birth, IsOverOnceOneHasServed) {
    EXPECT_FALSE(judge({server(1, false), server(2, true), server(3, false)}).value());
    EXPECT_FALSE(judge({server(1, false), server(2, true, 1h), server(3, {})}).value())
        << "an old word of it is enough";
}

TEST(Birth, TheDirectoriesOfEveryBrokerCountOnEveryPlatform) {
    using State = std::optional<bool>;  // It has no value if the agent is not responding.
    const auto states = {State(), State(false), State(true)};
    for (const auto platform : {Deployment::hosts, Deployment::kubernetes}) {
        for (const auto role : {Role::zookeeper, Role::controller}) {
            for (const auto member : states) {
                for (const auto broker : states) {
                    ClusterView view{.now = kNow, .nodes = {server(1, member), server(2, broker)}};
                    view.own.deployment = platform;
                    view.nodes[0].role = role;
                    view.nodes[1].role = Role::kafka;
                    view.nodes[1].silence = broker ? "" : "connection refused";
                    const bool needs_broker =
                        role == Role::controller || platform == Deployment::kubernetes;
                    State expected;
                    if (member == true || broker == true) {
                        expected = false;
                    } else if (member && (broker || !needs_broker)) {
                        expected = true;
                    }
                    const auto birth = judge_birth(view, role);
                    EXPECT_EQ(birth ? State(*birth) : State(), expected) << to_string(role);
                }
            }
        }
    }
}

TEST(Birth, IsUnknownWhileOneIsSilent) {
    auto never_heard = server(3, {});
    never_heard.heard.reset();
    for (const auto& silent : {never_heard, server(3, false, 1min), server(3, {})}) {
        const auto birth = judge({server(1, false), server(2, false), silent});
        ASSERT_FALSE(birth);
        EXPECT_EQ(birth.error().code, "BIRTH_UNKNOWN");
        EXPECT_THAT(birth.error().message, HasSubstr("zookeeper-3"));
    }
}

}  // namespace
}  // namespace ballast::coordinator
