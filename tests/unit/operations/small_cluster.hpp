// A cluster that obeys: what the orders of an operation do to it, second by second.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "common/agent_api/symptoms.hpp"
#include "coordinator/operations/step.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {

using std::chrono::seconds;

class SmallCluster {
  public:
    SmallCluster(int brokers, int servers, std::vector<TopicOf> topics)
        : brokers_(brokers), servers_(servers), topics_(std::move(topics)) {
        for (const auto& node : cluster_of(brokers, servers, {}).nodes) {
            nodes[node.name] = {};
        }
    }

    struct Node {
        int life = 1;             // the JVM's number
        int starts_in = 0;        // seconds until it serves
        int in_sync_in = 0;       // and is in sync again
        bool never_back = false;  // once it was stopped
        bool stopped = false;     // by a person
        std::string down_as = "STARTING";
        std::string down_code = {};
        bool leads = true;  // what it should
        std::uint64_t epoch = 0;
        std::string refuses;  // orders to restart, with these words
        std::string refusal_code = "ON_HOLD";
        std::string next_start_held;  // as its agent tells
        std::optional<bool> topics_known;
        std::shared_ptr<const agent_api::Symptoms> symptoms;
        bool deaf = false;   // to them
        int agent_life = 1;  // its number
        std::int64_t agent_pid = 1;
        bool rejects_binary = false;                  // Its agent stays.
        int agent_starts_in = 0;                      // seconds until the new one is heard
        bool agent_fails = false;                     // the new one, and the old one goes on
        std::map<std::string, std::string> upgrades;  // by the command's id: their sha256
        std::string revision = "old";                 // that it runs by
        std::string offered;                          // for its next start
        bool refuses_document = false;                // and goes back to the one of before
        BrokerSettings settings;                      // taken while it ran
        BrokerSettings overrides;                     // These are set for this broker alone.
        bool is_silenced_by_override = false;
        bool has_crashed = false;
        int settings_in = 0;  // questions until they are in force
        std::string silence;  // to the last question; the one before had an answer
    };
    std::map<std::string, Node> nodes;
    std::vector<std::string> restarted;  // in order
    struct Election {
        SteadyTime at;
        std::vector<kafka::TopicPartitions> partitions;
    };
    std::vector<Election> elections;
    bool obeys_elections = true;
    SteadyTime knows_reassignments_from{};
    std::optional<std::int32_t> controller;  // once it has moved
    int apart = 0;  // seconds by which each partition is in sync before the one in front of it
    std::size_t most_down = 0;
    std::chrono::milliseconds clients_wait{20};
    int canary_starts_in = 0;
    SteadyTime now = SteadyTime{} + std::chrono::hours{1};

    ClusterView view() const {
        auto topics = topics_;
        for (auto& topic : topics) {
            for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
                auto& [replicas, isr] = topic.partitions[i];
                isr = in_order(replicas, static_cast<int>(i) * apart);
            }
        }
        auto view = cluster_of(brokers_, servers_, topics);
        set_time(view);
        view.kafka.reassignments_known = now >= knows_reassignments_from;
        view.kafka.controller = controller.value_or(*view.kafka.controller);
        for (const auto& [name, one] : nodes) {
            auto& seen = node(view, name);
            seen.epoch = one.epoch;
            seen.agent_pid = one.agent_pid;
            seen.config_revision = one.revision;
            seen.document_refused = one.refuses_document ? "CONFIG_REFUSED: Invalid value" : "";
            if (canary_starts_in > 0) {
                seen.canary_problem = "it is starting";
            } else {
                seen.clients_wait = clients_wait;
            }
            seen.silence = one.silence;
            if (one.has_crashed) {
                seen.crashed = view.wall;
                seen.crash = "OUT_OF_MEMORY";
            }
            seen.next_start_held = one.next_start_held;
            seen.topics_known = one.topics_known;
            seen.symptoms = one.symptoms;
            if (one.starts_in > 0) {
                take_down(view, name);
                seen.state = one.down_as;
                seen.code = one.down_code;
            }
            seen.incarnation = name + "/" + std::to_string(one.life);
            if (one.stopped) {
                take_down(view, name);
                seen.state = "STOPPED";
                seen.intent = "stopped";
                seen.incarnation.clear();
            }
        }
        return view;
    }

    // What the agent, or Kafka's controller, answers.
    Result<OrderState> obey(const Order& order, std::uint64_t epoch) {
        auto& one = nodes.at(node_of(order));
        if (const auto* const election = std::get_if<ElectionOrder>(&order)) {
            elections.push_back({.at = now, .partitions = election->partitions});
            for (auto& [name, any] : nodes) {
                any.leads = any.leads || obeys_elections;
            }
            return {};
        }
        if (std::holds_alternative<CanaryOrder>(order)) {
            return {};
        }
        if (const auto* const offer = std::get_if<OfferOrder>(&order)) {
            one.offered = offer->document;
            return OrderState::done;
        }
        if (epoch < one.epoch) {
            return fail(ErrorKind::refused, "an old epoch", "STALE_EPOCH");
        }
        one.epoch = epoch;
        if (std::holds_alternative<ClaimOrder>(order)) {
            return {};
        }
        if (one.deaf) {
            return fail(ErrorKind::timed_out, "no answer");
        }
        if (!one.refuses.empty()) {
            return fail(ErrorKind::refused, one.refuses, one.refusal_code);
        }
        if (const auto* const set = std::get_if<SetSettingsOrder>(&order)) {
            if (one.is_silenced_by_override && !one.overrides.empty()) {
                return fail(ErrorKind::unreachable, "the broker has closed the connection");
            }
            change_overrides(set->withdrawn);
            one.settings = set->settings;
            return one.settings_in-- > 0 ? OrderState::accepted : OrderState::done;
        }
        if (const auto* const trial = std::get_if<TrySettingsOrder>(&order)) {
            one.overrides = trial->settings;
            return OrderState::done;
        }
        if (const auto* const store = std::get_if<StoreSettingsOrder>(&order)) {
            change_overrides(store->changes);
            return OrderState::done;
        }
        if (const auto* const replacement = std::get_if<AgentUpgradeOrder>(&order)) {
            return upgrade(one, *replacement);
        }
        if (const auto* const stop = std::get_if<RestartOrder>(&order)) {
            return restart(one, *stop);
        }
        return fail(ErrorKind::refused, "this cluster does not model that order");
    }

    void pass() {
        now += seconds{1};
        --canary_starts_in;
        std::size_t down = 0;
        for (auto& [name, one] : nodes) {
            down += one.starts_in > 0 ? 1 : 0;
            if (!one.never_back) {
                one.starts_in = std::max(0, one.starts_in - 1);
                one.in_sync_in = std::max(0, one.in_sync_in - 1);
            }
            one.agent_starts_in = std::max(0, one.agent_starts_in - 1);
        }
        most_down = std::max(most_down, down);
    }

  private:
    void change_overrides(const agent_api::DynamicSettings& changes) {
        for (const auto& change : changes) {
            if (!change.broker.empty()) {
                nodes.at("kafka-" + change.broker).overrides =
                    change.value ? BrokerSettings{{change.name, change.value}} : BrokerSettings();
            }
        }
    }

    Result<OrderState> restart(Node& one, const RestartOrder& order) {
        change_overrides(order.dynamic);
        if (order.incarnation != order.node + "/" + std::to_string(one.life)) {
            return fail(ErrorKind::refused, "another JVM runs", "WRONG_INCARNATION");
        }
        ++one.life;
        one.starts_in = 5;
        one.in_sync_in = 8;
        one.leads = false;
        if (!order.document.empty() && !one.refuses_document) {
            one.revision = order.document;
        }
        restarted.push_back(order.node);
        return {};
    }

    // A repeated order tells what became of the first one.
    static Result<OrderState> upgrade(Node& one, const AgentUpgradeOrder& order) {
        if (one.agent_starts_in > 0) {
            return fail(ErrorKind::unreachable, "no agent listens");
        }
        if (one.upgrades.try_emplace(order.command_id, order.agent.sha256).second) {
            if (one.rejects_binary) {
                return OrderState::accepted;
            }
            ++one.agent_pid;
            one.agent_starts_in = 2;
            one.agent_life += one.agent_fails ? 0 : 1;
            return OrderState::accepted;
        }
        if (one.agent_fails || one.rejects_binary) {
            return fail(ErrorKind::refused, "the agent was not replaced: exit 7",
                        "NOT_CARRIED_OUT");
        }
        return OrderState::done;
    }

    int brokers_;
    int servers_;
    std::vector<TopicOf> topics_;

    // In sync, with the leader first.
    std::vector<std::int32_t> in_order(const std::vector<std::int32_t>& replicas,
                                       int earlier) const {
        std::vector<std::int32_t> isr;
        for (const bool leads : {true, false}) {
            for (const auto id : replicas) {
                const auto& one = nodes.at("kafka-" + std::to_string(id));
                if (one.in_sync_in <= earlier && !one.stopped && one.leads == leads) {
                    isr.push_back(id);
                }
            }
        }
        return isr;
    }

    void set_time(ClusterView& view) const {
        view.now = now;
        view.kafka.taken = now;
        for (auto& one : view.nodes) {
            one.heard = now;
        }
        for (auto& one : view.zookeeper) {
            one.heard = now;
        }
    }
};

}  // namespace ballast::coordinator::test
