// The questions that the coordinator asks the brokers for its routes and operations.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/broker_settings.hpp"
#include "coordinator/agents/replica_moves.hpp"
#include "coordinator/agents/topic_traffic.hpp"
#include "coordinator/coordinator.hpp"
#include "coordinator/doctor/examination.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/inventory/read_inventory.hpp"
#include "coordinator/plan/changes/settings_trial.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"
#include "coordinator/reconcile/cordons.hpp"
#include "coordinator/store/kept_inventories.hpp"
#include "coordinator/upkeep/settings_repair.hpp"
#include "coordinator/upkeep/stored_settings.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::milliseconds kSettings{5000};  // each question to a broker

}  // namespace

// An operation may be what mends the cluster, so it begins without one, too.
net::awaitable<void> Coordinator::keep_inventory(std::string operation) {
    // With ZooKeeper, only the controller lists the reassignments.
    const auto* const controller = way_to_controller(keeper_.view());
    const auto* const broker = controller != nullptr && controller->state == node_state::kServing
                                   ? controller
                                   : serving_broker();
    const auto kept = broker == nullptr
                          ? fail(ErrorKind::unreachable, "no broker is serving")
                          : co_await keep_inventory_of(*keeper_.agent(broker->name), operation);
    if (!kept) {
        tell(fmt::format(
            "{}: could not save the topics, settings, quotas and ACLs before the operation: {}",
            operation, kept.error().message));
    }
}

net::awaitable<Result<void>> Coordinator::keep_inventory_of(agent_api::Agent& agent,
                                                            std::string operation) {
    const kafka::CallLimit limit{.time = kSettings, .response_bytes = kafka::kMaxMetadataFrame};
    BrokerChannel channel(agent);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate(limit));
    CO_TRY(auto inventory, co_await read_inventory(exchange, limit));
    const auto* const begun = std::as_const(operations_).book().find(operation);
    const bool leaves_zookeeper = begun != nullptr && !begun->work.document.later.empty() &&
                                  begun->work.document.later.back().phase == document::kMoved.name;
    co_return co_await run_blocking(disk_, [&, inventory = std::move(inventory)]() -> Result<void> {
        const auto text = to_json(to_json_value(inventory));
        TRY_VOID(in_.platform->keep_inventory(operation, text));
        return leaves_zookeeper ? in_.platform->keep_inventory(std::string(kBeforeMigration), text)
                                : Result<void>{};
    });
}

net::awaitable<Result<std::vector<kafka::FeatureLevel>>> Coordinator::read_features() {
    const auto* const broker = serving_broker();
    if (broker == nullptr) {
        co_return fail(ErrorKind::unreachable, "no broker is serving", "BROKER_DOWN");
    }
    BrokerChannel channel(*keeper_.agent(broker->name));
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate({.time = kSettings}));
    co_return exchange.api_versions().features;
}

net::awaitable<Result<UpgradeCheck>> Coordinator::check_upgrade_now(RollOptions options) {
    const auto attachment = in_.platform->stand_ins().value_or(Platform::StandIns());
    co_return co_await run_blocking(workers_, [&]() -> Result<UpgradeCheck> {
        TRY(auto facts, examine(attachment.cluster, kSettings, Examined::for_upgrade));
        facts.target = options.kafka_version;
        return check_upgrade(facts, options);
    });
}
const NodeView* Coordinator::serving_broker() {
    const auto& nodes = keeper_.view().nodes;
    const auto found = std::ranges::find_if(nodes, [](const NodeView& node) {
        return node.role == Role::kafka && node.state == node_state::kServing;
    });
    return found == nodes.end() ? nullptr : &*found;
}

net::awaitable<Result<std::vector<SettingDrift>>> Coordinator::find_drift_now(
    BrokerSettings documented) {
    co_await settings_.catch_up();
    const auto nodes = keeper_.view().nodes;
    std::vector<SettingDrift> all;
    for (const auto& node : nodes) {
        if (node.role != Role::kafka || node.state != node_state::kServing) {
            continue;
        }
        CO_TRY(const auto found,
               co_await look_for_drift(
                   {.agent = *keeper_.agent(node.name), .broker = node.id, .limit = kSettings},
                   node.name, documented, settings_.own()));
        for (const auto& drift : found) {  // what all were given each of them tells
            if (std::ranges::find(all, drift) == all.end() && !is_our_limit(drift.name, node.id)) {
                all.push_back(drift);
            }
        }
    }
    const bool none_serves = serving_broker() == nullptr;
    if (keeper_.view().agentless || (!none_serves && !has_crashing_broker(keeper_.view()))) {
        co_return all;
    }
    const auto stored = co_await ask_stored_settings(keeper_.view(), api_.agent);
    if (!stored) {
        co_return none_serves ? std::unexpected(stored.error()) : Result<decltype(all)>(all);
    }
    for (auto& drift : stored_drift(*stored, documented, settings_.own(), keeper_.view())) {
        const auto node = std::ranges::find(nodes, drift.node, &NodeView::name);
        if (node == nodes.end()
                ? none_serves
                : node->state != node_state::kServing && !is_our_limit(drift.name, node->id)) {
            all.push_back(std::move(drift));
        }
    }
    co_return all;
}

// Of replicas that move. Somebody else's slows brokers down for ever.
bool Coordinator::is_our_limit(const std::string& setting, std::int32_t broker) const {
    return std::ranges::any_of(operations_.book().all(), [&](const Operation& operation) {
        const auto& limited = operation.moves.limited_brokers;
        if (setting == kCordonKey && operation.staged) {
            return std::ranges::count(operation.staged->goal.cordoned,
                                      fmt::format("kafka-{}", broker)) > 0;
        }
        return is_move_limit(setting, operation.moves.on_disks != nullptr) &&
               std::ranges::find(limited, broker) != limited.end();
    });
}

net::awaitable<std::map<std::int32_t, DiskUse>> Coordinator::read_disks() {
    const auto nodes = keeper_.view().nodes;
    std::map<std::int32_t, DiskUse> disks;
    for (const auto& node : nodes) {
        if (node.role == Role::kafka && node.state == node_state::kServing) {
            if (auto use = co_await read_disk_use(*keeper_.agent(node.name), {}, kSettings)) {
                disks[node.id] = *std::move(use);
                if (auto traffic =
                        co_await read_topic_traffic(*keeper_.agent(node.name), kSettings)) {
                    disks[node.id].traffic = *std::move(traffic);
                }
            }
        }
    }
    co_return disks;
}

net::awaitable<Result<SettingInForce>> Coordinator::read_setting_now(std::string node,
                                                                     std::string name) {
    co_await settings_.catch_up();
    const auto& nodes = keeper_.view().nodes;
    const auto broker = std::ranges::find(nodes, node, &NodeView::name);
    if (broker == nodes.end() || broker->role != Role::kafka) {
        co_return fail(ErrorKind::not_found,
                       fmt::format("{} is not a broker of this cluster; only brokers report their "
                                   "effective configuration",
                                   node));
    }
    const auto id = broker->id;
    co_return co_await read_setting(
        {.agent = *keeper_.agent(node), .broker = id, .limit = kSettings}, std::move(name),
        settings_.replaceable());
}

// Whoever does not hear it runs by its own until an `apply`.
net::awaitable<void> Coordinator::offer_to_all(std::string document) {
    auto names = to_vector_if(
        keeper_.view().nodes,
        [&](const auto& node) { return is_fresh(keeper_.view(), node.heard); }, &NodeView::name);
    for (const auto& name : names) {
        (void)co_await agent_api::offer_document(*keeper_.agent(name), {}, document, kSettings);
    }
}

// The broker that would try them first is asked, so that no override of its own is overwritten.
net::awaitable<Result<std::vector<SettingVerdict>>> Coordinator::judge_settings_now(
    BrokerSettings wanted) {
    co_await settings_.catch_up();
    const auto* const broker = choose_trial_broker(keeper_.view());
    if (broker == nullptr) {
        co_return fail(ErrorKind::unreachable, "no broker is serving", "BROKER_DOWN");
    }
    const auto name = broker->name;
    CO_TRY(auto verdicts,
           co_await judge_settings(
               {.agent = *keeper_.agent(name), .broker = broker->id, .limit = kSettings},
               std::move(wanted), settings_.replaceable()));
    for (auto& verdict : verdicts) {
        verdict.node = name;
    }
    co_return verdicts;
}

}  // namespace ballast::coordinator
