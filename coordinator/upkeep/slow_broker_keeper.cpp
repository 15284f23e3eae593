#include "coordinator/upkeep/slow_broker_keeper.hpp"

#include <fmt/format.h>
#include "common/agent_api/at_once.hpp"
#include "common/base/units.hpp"
#include "common/base/utf8.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/health/slow_brokers.hpp"
#include "coordinator/upkeep/healing.hpp"
#include "coordinator/upkeep/slow_broker_healing.hpp"

namespace ballast::coordinator {
namespace {

// The ID names the JVM, so a later coordinator can ask whether self-healing has stopped it.
agent_api::Command slow_broker_command(const SlowBrokerStep::Order& order, bool kills) {
    const auto reason = fmt::format("{}: {}", kByHealing, order.reason);
    auto command = agent_api::make_command(agent_api::Verb::stop, reason);
    command.id = fmt::format("slow-broker-{}-{}", kills ? "kill" : "stop",
                             order.incarnation.substr(0, order.incarnation.rfind(':')));
    std::ranges::replace(command.id, ':', '-');
    command.expected_incarnation = order.incarnation;
    if (kills || order.is_fenced) {
        command.force_after = std::chrono::seconds{kills ? 1 : 5};
    }
    return command;
}

// It uses an operator's certificate, because an agent refuses a coordinator's command that it
// cannot store, and the disk for that may be the one that hangs. Blocks.
Result<void> send_slow_broker_order(const AdminCluster& cluster, const SlowBrokerStep::Order& order,
                                    const Clock& clock, SteadyTime decided) {
    constexpr std::chrono::seconds kDecisionCounts{1};
    TRY(const auto nodes, choose_nodes(cluster.nodes, {order.node}));
    TRY(const auto agents, operator_agents(cluster.folder));
    if (order.kills) {
        TRY_VOID(agent_api::ask_orders(agents, {{nodes.front(), slow_broker_command(order, false)}})
                     .front());
    }
    if (clock.steady() - decided > kDecisionCounts) {
        return fail(ErrorKind::timed_out, "the safety check was out of date");
    }
    TRY(const auto state,
        agent_api::give_orders(agents, {{nodes.front(), slow_broker_command(order, order.kills)}})
            .front());
    return state.state == "failed" ? fail(ErrorKind::refused, state.message) : Result<void>();
}

std::optional<std::chrono::milliseconds> healing_time(const std::string& text) {
    const auto time = parse_duration(text);
    return time ? std::optional(*time) : std::nullopt;
}

}  // namespace

boost::asio::awaitable<void> keep_slow_brokers_out(SlowBrokerParts parts) {
    constexpr std::chrono::seconds kSlowBrokerPeriod{1};
    constexpr std::chrono::seconds kCatchUpLimit{2};
    constexpr std::chrono::seconds kObstaclesPeriod{30};
    const auto& upkeep = parts.upkeep;
    SlowBrokerWatch watch;
    std::string obeyed;  // the ID of the last command that an agent took
    std::optional<Notice> obstacles;
    for (auto next_survey = upkeep.clock.steady();;) {
        SlowBrokerTimes times;
        const bool surveys = upkeep.clock.steady() >= next_survey;
        if (surveys || std::ranges::any_of(upkeep.views.view().nodes, [](const NodeView& node) {
                return has_sick_disk(node) || node.fenced_since;
            })) {
            if (const auto document = co_await run_blocking(
                    upkeep.disk, [&] { return upkeep.platform.document(); })) {
                times = {.stop_after = healing_time(document->stop_slow_broker_after),
                         .kill_after = healing_time(document->kill_slow_broker_after)};
            }
        }
        if (times.stop_after) {
            co_await upkeep.views.catch_up(kCatchUpLimit);
        }
        const auto& view = upkeep.views.view();
        if (surveys) {
            next_survey = upkeep.clock.steady() + kObstaclesPeriod;
            obstacles = times.stop_after ? find_obstacles_to_healing(view) : std::nullopt;
        }
        auto step = decide_slow_brokers(watch, view, parts.book, times);
        const auto decided = upkeep.clock.steady();
        if (const auto& order = step.order;
            order && check_state_current(view) &&
            !parts.departures.lets_other_go(view, order->node, decided) &&
            slow_broker_command(*order, order->kills).id != obeyed) {
            Result<void> sent;
            const auto ran = co_await parts.administer([&](const AdminCluster& cluster) {
                sent = send_slow_broker_order(cluster, *order, upkeep.clock, decided);
                return std::string();
            });
            if (ran && sent) {
                obeyed = slow_broker_command(*order, order->kills).id;
                upkeep.tell(fmt::format("{} {} {}: {}", kByHealing,
                                        order->kills ? "kills" : "stops", order->node,
                                        order->reason));
            } else if (!ran || sent.error().kind != ErrorKind::not_found) {
                std::ranges::find(step.notices, std::vector{order->node}, &Notice::nodes)
                    ->message += "; the last attempt failed: " + (ran ? sent : ran).error().message;
            }
        }
        if (obstacles) {
            step.notices.push_back(*obstacles);
        }
        upkeep.set_notices(std::move(step.notices));
        co_await async_pause(kSlowBrokerPeriod);
    }
}

}  // namespace ballast::coordinator
