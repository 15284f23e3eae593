#include "coordinator/operations/runner/send_order.hpp"

#include <json/value.h>
#include <variant>

#include "common/base/json.hpp"
#include "common/base/utf8.hpp"
#include "common/kafka/elect_leaders.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/broker_settings.hpp"
#include "coordinator/agents/controller_vote.hpp"
#include "coordinator/agents/replica_moves.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

using agent_api::Verb;

constexpr std::chrono::seconds kCanaryLease{30};

kafka::AlterPartitionReassignments to_request(const std::vector<PartitionMove>& moves) {
    kafka::AlterPartitionReassignments request;
    for (const auto& move : moves) {
        auto& topics = request.topics;
        if (topics.empty() || topics.back().name != move.topic) {
            topics.push_back({.name = move.topic, .partitions = {}});
        }
        topics.back().partitions.push_back(
            {.index = move.partition,
             .replicas = move.to.empty() ? std::nullopt : std::optional(move.to)});
    }
    return request;
}

std::vector<kafka::LogDirMoves> to_request(const std::vector<DiskMove>& moves) {
    std::map<std::string, std::map<std::string, std::vector<std::int32_t>>> directories;
    for (const auto& move : moves) {
        directories[move.to][move.topic].push_back(move.partition);
    }
    std::vector<kafka::LogDirMoves> request;
    for (const auto& [directory, topics] : directories) {
        request.push_back({.directory = directory, .topics = {}});
        for (const auto& [topic, partitions] : topics) {
            request.back().topics.push_back({.topic = topic, .partitions = partitions});
        }
    }
    return request;
}

template <class Value>
Result<OrderState> done(const Result<Value>& answer) {
    return answer ? Result<OrderState>(OrderState::done) : std::unexpected(answer.error());
}

agent_api::Command expiring_command(Verb verb, const std::string& id, const std::string& reason,
                                    std::uint64_t epoch, WallTime decided) {
    agent_api::Command command{.id = id, .verb = verb, .epoch = epoch};
    command.reason = utf8_prefix(reason, agent_api::kLongestReason);
    command.expires = decided + kOrderLife;
    return command;
}

net::awaitable<Result<std::string>> send_dynamic(agent_api::Agent& agent,
                                                 const agent_api::DynamicSettings& changes,
                                                 const std::string& command_id,
                                                 std::chrono::milliseconds limit) {
    Json::Value body;
    put_dynamic_settings(changes, body);
    body["command"] = command_id;
    return agent.ask({.method = "POST",
                      .target = agent_api::kDynamicSettingsPath,
                      .body = to_json(body),
                      .only_reads = true},  // It is safe to repeat.
                     limit);
}

struct Delivery {
    agent_api::Agent& agent;
    std::uint64_t epoch;
    WallTime decided;
    std::chrono::milliseconds limit;
};

net::awaitable<Result<OrderState>> deliver_command(Delivery to, agent_api::Command command) {
    CO_TRY(const auto given, co_await agent_api::give(to.agent, command, to.limit));
    co_return given.state == "done" ? OrderState::done : OrderState::accepted;
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const ClaimOrder& order) {
    return deliver_command(to, to_command(order, to.epoch));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const RestartOrder& order) {
    if (!order.document.empty()) {
        CO_TRY_VOID(co_await agent_api::offer_document(to.agent, order.command_id, order.document,
                                                       to.limit));
    }
    if (!order.dynamic.empty()) {
        CO_TRY_VOID(co_await send_dynamic(to.agent, order.dynamic, order.command_id, to.limit));
    }
    co_return co_await deliver_command(to, to_command(order, to.epoch, to.decided));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const AgentUpgradeOrder& order) {
    return deliver_command(to, to_command(order, to.epoch, to.decided));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const OfferOrder& order) {
    if (!order.document.empty()) {
        CO_TRY_VOID(co_await agent_api::offer_document(to.agent, {}, order.document, to.limit));
    }
    co_return OrderState::done;
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const ElectionOrder& order) {
    co_return done(co_await send_election(to.agent, order, to.limit));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const ReorderOrder& order) {
    co_return done(co_await move_replicas(to.agent, to_request(order.moves), to.limit));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const CanaryOrder& order) {
    co_return done(
        co_await agent_api::run_canary(to.agent, kCanaryLease, order.judges_change, to.limit));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const TrySettingsOrder& order) {
    const AskedAgent asked{.agent = to.agent, .broker = order.broker, .limit = to.limit};
    CO_TRY(const bool in_force, co_await try_live(asked, order.settings));
    co_return in_force ? OrderState::done : OrderState::accepted;
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const SetSettingsOrder& order) {
    BrokerSettings withdrawn;
    for (const auto& one : order.withdrawn) {
        withdrawn.push_back({.name = one.name});
    }
    const AskedAgent asked{.agent = to.agent, .broker = order.broker, .limit = to.limit};
    CO_TRY(const bool in_force, co_await set_live(asked, order.settings, withdrawn));
    co_return in_force ? OrderState::done : OrderState::accepted;
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const StoreSettingsOrder& order) {
    // The agent may have to wait for two controllers that do not respond.
    co_return done(co_await send_dynamic(to.agent, order.changes, {}, 3 * to.limit));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const VoteOrder& order) {
    const auto& controller = order.controller;
    co_return done(
        co_await change_vote(to.agent, {controller.id, controller.address}, order.adds, to.limit));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const StopOrder& order) {
    return deliver_command(to, to_command(order, to.epoch, to.decided));
}

net::awaitable<Result<OrderState>> deliver(Delivery /*to*/, const HandBackOrder& /*order*/) {
    co_return fail(ErrorKind::internal, "this command cannot be sent to a single agent");
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const MoveOrder& order) {
    co_return done(co_await move_replicas(to.agent, to_request(order.moves), to.limit));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const DiskMoveOrder& order) {
    co_return done(co_await move_on_disks(to.agent, to_request(order.moves), to.limit));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const BrokerThrottleOrder& order) {
    co_return done(co_await (order.of_disks ? limit_moves_on_disks : limit_moves)(
        to.agent, order.broker, order.rate, to.limit));
}

net::awaitable<Result<OrderState>> deliver(Delivery to, const TopicThrottleOrder& order) {
    co_return done(co_await count_moves(to.agent, order.topics, to.limit));
}

}  // namespace

net::awaitable<Result<ElectedPartitions>> send_election(agent_api::Agent& agent,
                                                        const ElectionOrder& order,
                                                        std::chrono::milliseconds limit) {
    BrokerChannel channel(agent, BrokerChannel::Use::changes);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate({.time = limit}));
    const kafka::ElectLeaders request{.topics = order.partitions, .timeout = limit};
    CO_TRY(const auto answer,
           co_await exchange.ask(kafka::ApiKey::elect_leaders, kafka::encode_elect_leaders(request),
                                 kafka::decode_elect_leaders, {.time = limit}));
    ElectedPartitions elected;
    for (const auto& one : answer.partitions) {
        if (one.error == 0) {
            elected.emplace(one.topic, one.partition);
        }
    }
    co_return elected;
}

agent_api::Command to_command(const ClaimOrder& order, std::uint64_t epoch) {
    return {.id = order.command_id, .verb = Verb::claim, .epoch = epoch};
}

agent_api::Command to_command(const RestartOrder& order, std::uint64_t epoch, WallTime decided) {
    auto command = expiring_command(Verb::restart, order.command_id, order.reason, epoch, decided);
    command.expected_incarnation = order.incarnation;
    command.allow_unavailable = order.policy.allow_unavailable;
    return command;
}

agent_api::Command to_command(const AgentUpgradeOrder& order, std::uint64_t epoch,
                              WallTime decided) {
    auto command =
        expiring_command(Verb::upgrade_agent, order.command_id, order.reason, epoch, decided);
    command.binary = order.agent.binary;
    command.sha256 = order.agent.sha256;
    return command;
}

agent_api::Command to_command(const StopOrder& order, std::uint64_t epoch, WallTime decided) {
    return expiring_command(Verb::stop, order.command_id, order.reason, epoch, decided);
}

net::awaitable<Result<OrderState>> send_order(agent_api::Agent& agent, const Order& order,
                                              std::uint64_t epoch, WallTime decided,
                                              std::chrono::milliseconds limit) {
    const Delivery to{.agent = agent, .epoch = epoch, .decided = decided, .limit = limit};
    return std::visit([&](const auto& one) { return deliver(to, one); }, order);
}

net::awaitable<Result<void>> check_new_start(agent_api::Agent& agent, const RestartOrder& order,
                                             const ClusterView& view,
                                             std::chrono::milliseconds limit) {
    const auto* const node = find_node(view, order.node);
    if (node == nullptr || node->next_start_held.empty() || order.document.empty()) {
        co_return Result<void>{};
    }
    co_return co_await agent_api::offer_document(agent, order.command_id, order.document, limit);
}

}  // namespace ballast::coordinator
