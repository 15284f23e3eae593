#include "coordinator/operations/runner/send_order.hpp"

#include <json/value.h>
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

net::awaitable<Result<OrderState>> send_settings(AskedAgent asked, const Order& order) {
    BrokerSettings withdrawn;
    for (const auto& one : order.dynamic) {
        withdrawn.push_back({.name = one.name});
    }
    auto call = order.kind == OrderKind::set ? set_live(asked, order.settings, withdrawn)
                                             : try_live(asked, order.settings);
    CO_TRY(const bool in_force, co_await std::move(call));
    co_return in_force ? OrderState::done : OrderState::accepted;
}

net::awaitable<Result<std::string>> send_dynamic(agent_api::Agent& agent, const Order& order,
                                                 std::chrono::milliseconds limit) {
    Json::Value body;
    put_dynamic_settings(order.dynamic, body);
    body["command"] = order.command_id;
    return agent.ask({.method = "POST",
                      .target = agent_api::kDynamicSettingsPath,
                      .body = to_json(body),
                      .only_reads = true},  // It is safe to repeat.
                     limit);
}

}  // namespace

net::awaitable<Result<ElectedPartitions>> send_election(agent_api::Agent& agent, const Order& order,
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

agent_api::Command to_command(const Order& order, std::uint64_t epoch, WallTime decided) {
    agent_api::Command command{.id = order.command_id, .verb = Verb::claim, .epoch = epoch};
    if (order.kind == OrderKind::claim) {
        return command;
    }
    command.verb = order.kind == OrderKind::restart ? Verb::restart
                   : order.kind == OrderKind::stop  ? Verb::stop
                                                    : Verb::upgrade_agent;
    command.reason = utf8_prefix(order.reason, agent_api::kLongestReason);
    command.expires = decided + kOrderLife;
    if (order.kind == OrderKind::restart) {
        command.expected_incarnation = order.incarnation;
        command.allow_unavailable = order.allow_unavailable;
    } else if (order.kind == OrderKind::upgrade_agent) {
        command.binary = order.agent.binary;
        command.sha256 = order.agent.sha256;
    }
    return command;
}

net::awaitable<Result<OrderState>> send_order(agent_api::Agent& agent, const Order& order,
                                              std::uint64_t epoch, WallTime decided,
                                              std::chrono::milliseconds limit) {
    switch (order.kind) {
        case OrderKind::elect:
            co_return done(co_await send_election(agent, order, limit));
        case OrderKind::canary:
            co_return done(co_await agent_api::run_canary(agent, kCanaryLease, limit));
        case OrderKind::set:
        case OrderKind::try_settings:
            co_return co_await send_settings(
                {.agent = agent, .broker = order.broker, .limit = limit}, order);
        case OrderKind::store_settings:
            // The agent may have to wait for two controllers that do not respond.
            co_return done(co_await send_dynamic(agent, order, 3 * limit));
        case OrderKind::move:
        case OrderKind::reorder:
            co_return done(co_await move_replicas(agent, to_request(order.moves), limit));
        case OrderKind::move_on_disks:
            co_return done(co_await move_on_disks(agent, to_request(order.disk_moves), limit));
        case OrderKind::limit:
            co_return done(co_await (order.of_disks ? limit_moves_on_disks : limit_moves)(
                agent, order.broker, order.limit, limit));
        case OrderKind::limit_topics:
            co_return done(co_await count_moves(agent, order.topics, limit));
        case OrderKind::add_vote:
        case OrderKind::remove_vote: {
            const auto& controller = order.controllers.front();
            co_return done(co_await change_vote(agent, {controller.id, controller.address},
                                                order.kind == OrderKind::add_vote, limit));
        }
        case OrderKind::hand_back:
            co_return fail(ErrorKind::internal, "this command cannot be sent to a single agent");
        case OrderKind::stop:
        case OrderKind::claim:
        case OrderKind::restart:
        case OrderKind::upgrade_agent:
        case OrderKind::offer:
            break;
    }
    if (!order.document.empty()) {
        CO_TRY_VOID(
            co_await agent_api::offer_document(agent, order.command_id, order.document, limit));
    }
    if (order.kind == OrderKind::offer) {
        co_return OrderState::done;
    }
    if (!order.dynamic.empty()) {
        CO_TRY_VOID(co_await send_dynamic(agent, order, limit));
    }
    CO_TRY(const auto command,
           co_await agent_api::give(agent, to_command(order, epoch, decided), limit));
    co_return command.state == "done" ? OrderState::done : OrderState::accepted;
}

net::awaitable<Result<void>> check_new_start(agent_api::Agent& agent, const Order& order,
                                             const ClusterView& view,
                                             std::chrono::milliseconds limit) {
    const auto* const node = find_node(view, order.node);
    if (node == nullptr || node->next_start_held.empty() || order.document.empty()) {
        co_return Result<void>{};
    }
    co_return co_await agent_api::offer_document(agent, order.command_id, order.document, limit);
}

}  // namespace ballast::coordinator
