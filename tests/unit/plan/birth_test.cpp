#include "coordinator/plan/birth.hpp"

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
    nodes.push_back({.name = "kafka-0", .role = Role::kafka});  // it says nothing, and need not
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
