#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "coordinator/api/answers.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/partition_counts.hpp"

namespace ballast::coordinator {
namespace {

// By Kafka's own word. A broker that has no replica is in no table of counts.
api::NodeOfKafka kafka_message(const ClusterView& view, const NodeView& node,
                               const std::vector<BrokerCounts>& by_broker) {
    const auto broker = view.kafka.partitions.find_broker(node.id);
    const auto counts = broker ? by_broker[*broker] : BrokerCounts{};
    return {.registered = is_registered(view.kafka, node.id),
            .controller = view.kafka.controller == node.id,
            .partitions = as_count(counts.replicas.total),
            .leaders = as_count(counts.leaders),
            .under_replicated = as_count(counts.replicas.under_replicated),
            .under_min_isr = as_count(counts.replicas.under_min_isr),
            .at_min_isr = as_count(counts.replicas.at_min_isr)};
}

api::Maybe<api::NodeOfZooKeeper> zookeeper_message(const ClusterView& view, const NodeView& node) {
    const auto server = std::ranges::find(view.zookeeper, node.id, &ZooKeeperView::id);
    if (node.role != Role::zookeeper || server == view.zookeeper.end() || !server->heard) {
        return std::nullopt;
    }
    // The zxid is hexadecimal, as ZooKeeper writes it: a JSON number has no 64 bits everywhere.
    return api::NodeOfZooKeeper{.mode = api::if_any(server->mode),
                                .serving = server->serving,
                                .synced_followers = server->synced_followers,
                                .zxid = fmt::format("0x{:x}", server->zxid),
                                .latency_avg_ms = server->latency_avg_ms,
                                .latency_max_ms = server->latency_max_ms,
                                .connections = server->connections,
                                .outstanding = server->outstanding};
}

api::Node node_message(const ClusterView& view, const NodeView& node, SteadyTime now,
                       const std::vector<BrokerCounts>& by_broker) {
    const bool is_broker = node.role == Role::kafka;
    return {.name = node.name,
            .role = std::string(to_string(node.role)),
            .id = node.id,
            .address = node.address,
            .rack = api::if_any(node.rack),
            .state = node.heard ? node.state : node_state::kUnknown,
            .ready = node.ready,
            .code = node.code,
            .reason = node.reason,
            .next_step = node.next_step,
            .heard_seconds_ago = seconds_since(node.heard, now),
            .silence = node.silence,
            .version = node.version,
            .restarts = node.restarts,
            .drained = is_broker && view.own.drained.contains(node.id),
            .on_hold = node.on_hold,
            .disk = node.disk_total_bytes > 0
                        ? api::Maybe(api::NodeDisk{node.disk_free_bytes, node.disk_total_bytes})
                        : std::nullopt,
            .kafka = is_broker && view.kafka.taken
                         ? api::Maybe(kafka_message(view, node, by_broker))
                         : std::nullopt,
            .zookeeper = zookeeper_message(view, node)};
}

}  // namespace

api::Nodes nodes_answer(const ClusterView& view, Moment moment) {
    const auto by_broker = count_by_broker(view);
    api::Nodes out{.features = view.agentless ? api::Maybe(features_value(view.agentless->features))
                                              : std::nullopt};
    for (const auto& node : view.nodes) {
        out.nodes.push_back(node_message(view, node, moment.steady, by_broker));
    }
    return with_age(view, moment, std::move(out));
}

}  // namespace ballast::coordinator
