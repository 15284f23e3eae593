// What forbids to stop a node whatever its role, and what stopping brokers does to a partition.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/min_isr.hpp"
#include "coordinator/plan/stops/partition_rule.hpp"

namespace ballast::coordinator {

// It runs, and by its agent's word would not start again. Only a new configuration may stop it.
inline constexpr const char* kCannotStartAgain = "CANNOT_START_AGAIN";

// Its agent is not heard, a person holds it, it still starts, or would not start again.
std::vector<Blocker> node_blockers(const ClusterView& view, const NodeView& node,
                                   bool has_new_configuration = false);

// Why no broker at all may be stopped: something is not known, the ensemble is not whole, or nobody
// would move the leaders.
// With `by_role`, a majority of the dedicated controllers or ZooKeeper servers is enough.
std::vector<Blocker> broker_blockers(const ClusterView& view, bool by_role = false);

// Kafka ends a started broker that cannot reach the index of tiered storage, although it is in sync
// until then. So no other broker stops meanwhile, unless that one waits for the index too.
std::vector<Blocker> remote_index_blockers(const ClusterView& view, const NodeView& broker);

// The code of what is wrong with stopping these brokers together; empty: the partition spares them.
std::string_view harm_to(const PartitionView& partition, const MinIsr& min_isr,
                         const BrokerSet& stopped, const BrokerSet& alive, int spare);
// A policy may allow it: the partition can never spare a replica.
bool is_excusable(std::string_view code);

// The partitions that stopping some brokers harms, by code.
class Harm {
  public:
    void add(std::string_view code, const PartitionTable& table, std::size_t place);
    bool empty() const { return by_code_.empty(); }
    // Nothing is wrong but that something is not known.
    bool is_unknown() const;
    // `nodes` like "kafka-0, kafka-3".
    std::vector<Blocker> blockers(std::string_view nodes, const MinIsr& min_isr) const;

  private:
    struct Harmed {
        NamedPartitions partitions;
        bool by_brokers = false;  // some get their min.insync.replicas from their leaders
    };
    std::map<std::string, Harmed, std::less<>> by_code_;
};

}  // namespace ballast::coordinator
