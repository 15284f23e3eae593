// What a coordinator may order and what agents obey are two tables: they say the same.
#include <gtest/gtest.h>

#include <string>

#include "agent/node/command.hpp"
#include "coordinator/operations/runner/send_order.hpp"

namespace ballast::coordinator {
namespace {

// Without a default: a new kind is an error here until somebody has said what it is.
bool is_command(OrderKind kind) {
    switch (kind) {
        case OrderKind::claim:
        case OrderKind::restart:
        case OrderKind::upgrade_agent:
        case OrderKind::stop:
            return true;
        case OrderKind::elect:  // goes to Kafka's controller
        case OrderKind::offer:
        case OrderKind::canary:
        case OrderKind::hand_back:
        case OrderKind::set:  // to Kafka, as all below
        case OrderKind::try_settings:
        case OrderKind::store_settings:
        case OrderKind::move:
        case OrderKind::reorder:
        case OrderKind::limit:
        case OrderKind::limit_topics:
        case OrderKind::add_vote:
        case OrderKind::remove_vote:
        case OrderKind::move_on_disks:
            return false;
    }
    return false;
}

// A coordinator gives no order up that an agent would still obey.
static_assert(kOrderObeyed >= agent::kLongestOrder);

TEST(Orders, OfACoordinatorAreVerbsOfTheAgent) {
    for (const auto kind :
         {OrderKind::claim, OrderKind::restart, OrderKind::elect, OrderKind::canary,
          OrderKind::upgrade_agent, OrderKind::offer, OrderKind::set, OrderKind::move,
          OrderKind::limit, OrderKind::limit_topics, OrderKind::stop}) {
        if (!is_command(kind)) {
            continue;
        }
        const Order order{
            .kind = kind,
            .node = "kafka-1",
            .command_id = "roll-3-kafka-1-1",
            .incarnation = "boot/12/34",
            .reason = "roll-3: new heap" + std::string(2000, '!'),
            .allow_unavailable = true,
            .partitions = {},
            .agent = {.binary = "/new/ballast-agent", .sha256 = std::string(64, 'a')}};
        const auto decided = WallTime{} + std::chrono::hours{400'000};
        const auto command = agent_api::parse_command(to_json(to_command(order, 7, decided)));
        ASSERT_TRUE(command) << to_string(kind) << ": " << command.error().message;
        EXPECT_EQ(to_string(command->verb), to_string(kind));
        EXPECT_EQ(command->id, order.command_id);
        EXPECT_EQ(command->epoch, 7U);
        const bool restarts = kind == OrderKind::restart;
        EXPECT_EQ(command->expires,
                  kind == OrderKind::claim ? std::nullopt : std::optional(decided + kOrderLife));
        EXPECT_EQ(command->binary, kind == OrderKind::upgrade_agent ? order.agent.binary : "");
        EXPECT_TRUE(agent::check_in_time(*command, decided));
        EXPECT_EQ(command->expected_incarnation.value_or(""), restarts ? order.incarnation : "");
        EXPECT_EQ(command->allow_unavailable, restarts);
    }
}

}  // namespace
}  // namespace ballast::coordinator
