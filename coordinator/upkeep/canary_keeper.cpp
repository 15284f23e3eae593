#include "coordinator/upkeep/canary_keeper.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <memory>

#include "common/base/json.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/elect_leaders.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/replica_moves.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/upkeep/canary_repair.hpp"
#include "coordinator/upkeep/canary_watch.hpp"

namespace ballast::coordinator {
namespace {

// It covers a probe whose requests all take long.
constexpr auto kProbeLimit = 8 * agent_api::kProbeRequestLimit;

// An agent that does not answer says nothing about the probed broker.
boost::asio::awaitable<void> send_probe(agent_api::Agent* agent, const Clock* clock,
                                        ProbeOrder order, std::shared_ptr<CanaryWatch> watch) {
    std::optional<agent_api::CanaryProbe> result;
    if (agent != nullptr) {
        http::ClientRequest request{.method = "POST",
                                    .target = "/v1/canary/probe",
                                    .body = to_json(to_json_value(order.request)),
                                    .only_reads = true};
        const auto answer = co_await agent->ask(std::move(request), kProbeLimit);
        if (auto probe = agent_api::read_canary_probe(answer.value_or(""))) {
            result = *std::move(probe);
        }
    }
    watch->take(order, result, clock->steady());
}

boost::asio::awaitable<bool> ask_for_topic(agent_api::Agent& agent, bool is_only_broker) {
    http::ClientRequest request{.method = "POST",
                                .target = "/v1/canary/topic",
                                .body = fmt::format(R"({{"only_broker":{}}})", is_only_broker)};
    const auto answer = co_await agent.ask(std::move(request), agent_api::kProbeRequestLimit);
    co_return answer.has_value();
}

// Each step can be repeated, and the plan is not empty until the last one has worked.
boost::asio::awaitable<Result<void>> repair_canary(ViewKeeper& views, CanaryRepair repair) {
    constexpr std::chrono::seconds kInKafka{5};
    constexpr kafka::CallLimit kLimit{.time = 2 * kInKafka};
    const auto& view = views.view();
    const auto* const controller =
        needs_zookeeper(view) ? find_broker(view, view.kafka.controller.value_or(-1)) : nullptr;
    auto* const agent = views.agent(controller == nullptr ? view.kafka.from : controller->name);
    if (agent == nullptr) {
        co_return fail(ErrorKind::unreachable, "no broker's agent is known");
    }
    CO_TRY_VOID(co_await move_canary(*agent, std::move(repair.moves), repair.min_isr, kLimit.time));
    if (repair.leaderless.empty()) {
        co_return Result<void>{};
    }
    BrokerChannel channel(*agent, BrokerChannel::Use::changes);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate(kLimit));
    const kafka::ElectLeaders election{
        .type = kafka::ElectionType::unclean,
        .topics = std::vector{kafka::TopicPartitions{kafka::kCanaryTopic, repair.leaderless}},
        .timeout = kInKafka};
    CO_TRY(const auto elected, co_await exchange.ask(kafka::ApiKey::elect_leaders,
                                                     kafka::encode_elect_leaders(election),
                                                     kafka::decode_elect_leaders, kLimit));
    co_return kafka::check_error(elected.error, {});
}

}  // namespace

boost::asio::awaitable<void> keep_canary(UpkeepParts upkeep, const OperationBook& book) {
    using namespace std::chrono_literals;
    const auto executor = co_await boost::asio::this_coro::executor;
    auto watch = std::make_shared<CanaryWatch>();
    bool is_enabled = false;
    int brokers = 0;
    SteadyTime next_reading{};
    SteadyTime next_topic{};
    SteadyTime next_repair{};
    bool has_repair_failed = false;
    std::size_t attempts = 0;
    std::vector<Notice> told;
    for (;;) {
        co_await async_pause(1s);
        if (upkeep.clock.steady() >= next_reading) {
            next_reading = upkeep.clock.steady() + 20s;
            if (const auto document = co_await run_blocking(
                    upkeep.disk, [&] { return upkeep.platform.document(); })) {
                is_enabled = document->has_canary;
                brokers = document->kafka.replicas;
            }
        }
        // Operations use the topic even if the probes are disabled.
        if (auto repair = plan_canary_repair(upkeep.views.view());
            !repair.moves.empty() && upkeep.clock.steady() >= next_repair) {
            if (!repair.leaderless.empty() && !has_repair_failed) {
                upkeep.tell(
                    fmt::format("{} gets an unclean leader election, because its leaders were "
                                "removed; no other topic is affected",
                                kafka::kCanaryTopic));
            }
            const auto repaired = co_await repair_canary(upkeep.views, std::move(repair));
            next_repair = upkeep.clock.steady() + (repaired ? 15s : 60s);
            if (!std::exchange(has_repair_failed, !repaired) && !repaired) {
                upkeep.tell(
                    fmt::format("{} still has replicas on a removed broker ({}); the coordinator "
                                "keeps trying to move them",
                                kafka::kCanaryTopic, repaired.error().message));
            }
        }
        const auto& view = upkeep.views.view();
        if (!is_enabled || view.agentless) {
            watch = std::make_shared<CanaryWatch>();
        } else {
            const auto* const worker = book.worker();
            const bool judges =
                worker != nullptr && acts(worker->state) && is_judged(*worker, view);
            for (auto& order : watch->due(view, judges)) {
                auto* const agent = upkeep.views.agent(order.prober);
                boost::asio::co_spawn(executor,
                                      send_probe(agent, &upkeep.clock, std::move(order), watch),
                                      boost::asio::detached);
            }
        }
        upkeep.views.own().probed = watch->figures();
        if (auto notices = watch->notices(view); std::exchange(told, notices) != notices) {
            upkeep.set_notices(std::move(notices));
        }
        // An operation may be draining a broker, and otherwise makes the topic itself.
        const auto* const maker =
            is_enabled && !view.agentless && book.active() == nullptr && view.now >= next_topic
                ? choose_topic_maker(view, attempts)
                : nullptr;
        if (auto* const agent = maker == nullptr ? nullptr : upkeep.views.agent(maker->name)) {
            const bool is_only_broker = brokers == 1 && nodes_of(view, Role::kafka).size() == 1;
            const bool is_done = co_await ask_for_topic(*agent, is_only_broker);
            next_topic = upkeep.clock.steady() + (is_done ? 15s : 120s);
            ++attempts;
        }
    }
}

}  // namespace ballast::coordinator
