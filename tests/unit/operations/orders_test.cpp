// What a coordinator may order and what agents obey are two tables: they say the same.
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <string_view>

#include "agent/node/command.hpp"
#include "coordinator/operations/runner/send_order.hpp"

namespace ballast::coordinator {
namespace {

// A coordinator gives no order up that an agent would still obey.
static_assert(kOrderObeyed >= agent::kLongestOrder);

constexpr WallTime kDecided = WallTime{} + std::chrono::hours{400'000};
constexpr const char* kCommandId = "roll-3-kafka-1-1";

std::string overlong_reason() {
    return "roll-3: new heap" + std::string(2000, '!');
}

// Returns the command as an agent reads it.
agent_api::Command received(const agent_api::Command& sent, std::string_view verb) {
    const auto command = agent_api::parse_command(to_json(sent));
    if (!command) {
        ADD_FAILURE() << verb << ": " << command.error().message;
        return {};
    }
    EXPECT_EQ(to_string(command->verb), verb);
    EXPECT_EQ(command->id, kCommandId);
    EXPECT_EQ(command->epoch, 7U);
    EXPECT_EQ(command->expires,
              verb == "claim" ? std::nullopt : std::optional(kDecided + kOrderLife));
    EXPECT_TRUE(agent::check_in_time(*command, kDecided));
    return *command;
}

TEST(Orders, OfACoordinatorAreVerbsOfTheAgent) {
    received(to_command(ClaimOrder{.command_id = kCommandId}, 7), "claim");
    received(
        to_command(StopOrder{.command_id = kCommandId, .reason = overlong_reason()}, 7, kDecided),
        "stop");

    const RestartOrder restart{.command_id = kCommandId,
                               .incarnation = "boot/12/34",
                               .reason = overlong_reason(),
                               .policy = {.allow_unavailable = true}};
    const auto restarts = received(to_command(restart, 7, kDecided), "restart");
    EXPECT_EQ(restarts.expected_incarnation, restart.incarnation);
    EXPECT_TRUE(restarts.allow_unavailable);

    const AgentUpgradeOrder upgrade{
        .command_id = kCommandId,
        .reason = overlong_reason(),
        .agent = {.binary = "/new/ballast-agent", .sha256 = std::string(64, 'a')}};
    const auto upgrades = received(to_command(upgrade, 7, kDecided), "upgrade_agent");
    EXPECT_EQ(upgrades.binary, upgrade.agent.binary);
    EXPECT_EQ(upgrades.sha256, upgrade.agent.sha256);
}

}  // namespace
}  // namespace ballast::coordinator
