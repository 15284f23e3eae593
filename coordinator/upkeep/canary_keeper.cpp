#include "coordinator/upkeep/canary_keeper.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <memory>

#include "common/base/json.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/upkeep/canary_watch.hpp"

namespace ballast::coordinator {
namespace {

// It covers a probe whose requests all take long.
constexpr auto kProbeLimit = 8 * agent_api::kProbeRequestLimit;

// An agent of 0.4.0 does not know the route, which is no failure of the broker either.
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

}  // namespace

boost::asio::awaitable<void> keep_canary(UpkeepParts upkeep, const OperationBook& book) {
    using namespace std::chrono_literals;
    const auto executor = co_await boost::asio::this_coro::executor;
    auto watch = std::make_shared<CanaryWatch>();
    bool is_enabled = false;
    int brokers = 0;
    SteadyTime next_reading{};
    SteadyTime next_topic{};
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
        // An operation may be removing the topic with a broker, and otherwise makes it itself.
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
