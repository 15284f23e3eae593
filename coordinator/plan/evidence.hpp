// What both sides say of a cluster: Kafka's own metadata and the agents. Pure.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/stops/partition_rule.hpp"

namespace ballast::coordinator {

// What an agent or a ZooKeeper server said then still counts.
bool is_fresh(const ClusterView& view, const std::optional<SteadyTime>& heard);
// Without an agent, it is the JVM itself that did not answer the last poll.
bool has_just_failed(const ClusterView& view, const NodeView& node);
bool has_fresh_metadata(const ClusterView& view);
const NodeView* find_node(const ClusterView& view, std::string_view name);
const NodeView* find_broker(const ClusterView& view, std::int32_t id);
std::vector<const NodeView*> nodes_of(const ClusterView& view, Role role);
Blocker not_heard(const NodeView& node);
bool is_registered(const KafkaView& kafka, std::int32_t id);
BrokerSet registered_brokers(const KafkaView& kafka);

struct Evidence {
    // Brokers that count: registered, and serving by their agent's word.
    BrokerSet alive;
    // As above, with the benefit of the doubt where one side is not heard or contradicts.
    BrokerSet perhaps_alive;
    std::vector<Blocker> doubts;  // all unknown
};
// Of `asked` Kafka's word is enough; null: of nobody.
Evidence weigh(const ClusterView& view, const NodeView* asked = nullptr);

// What must be known before anything is called safe: a fresh snapshot with its reassignments.
std::vector<Blocker> missing_facts(const ClusterView& view);

std::string describe_silence(const ClusterView& view, const NodeView& node);
// What every answer leaves out if the cluster has no agents.
std::string not_checked(const Agentless& cluster);
// Says that the broker's state and its registration in Kafka disagree.
std::string describe_disagreement(const ClusterView& view, const NodeView& node);
// Whether the broker runs, but not with the listener through which Kafka was asked.
bool lacks_listener(const KafkaView& kafka, std::int32_t id);

}  // namespace ballast::coordinator
