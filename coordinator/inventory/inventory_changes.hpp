// What it takes to make a cluster as an inventory has it. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/incremental_alter_configs.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast::coordinator {

struct TopicRestoration {
    std::optional<std::int32_t> partitions;     // more than there are
    std::map<std::string, std::string> config;  // to set
    std::vector<std::string> unset;             // which the inventory has not

    bool operator==(const TopicRestoration&) const = default;
};

struct InventoryChanges {
    std::map<std::string, InventoryTopic> new_topics;
    std::map<std::string, TopicRestoration> topics;
    std::vector<kafka::ConfigChange> brokers;
    std::vector<kafka::AlterClientQuotas> quotas;
    std::vector<kafka::Acl> new_acls;
    std::vector<kafka::Acl> old_acls;    // to delete
    std::vector<std::string> left;       // what stays another, in words
    std::vector<std::string> postponed;  // The changes that cannot be made now, in words.
    std::map<std::string, TopicRestoration> groups = {};  // without partitions

    bool is_empty() const {
        return new_topics.empty() && topics.empty() && brokers.empty() && quotas.empty() &&
               new_acls.empty() && old_acls.empty() && groups.empty();
    }
};

// With eligible leader replicas (ELR), Kafka refuses to remove the cluster-wide
// min.insync.replicas. A change of that setting clears the ELR, which offline partitions need for a
// safe election.
struct ElrState {
    bool is_enabled = false;
    std::set<std::string> offline_topics = {};
};

// Whether this topic or broker setting throttles reassignments. It belongs to the reassignment that
// set it, so an inventory neither saves nor restores it.
bool is_throttle(std::string_view setting);

// Only `prune` removes the settings, quotas and ACLs that `wanted` lacks. A topic is never removed.
InventoryChanges compare(const Inventory& present, const Inventory& wanted, bool prune,
                         const ElrState& elr = {});

// What `before` had, and `present` has not or has otherwise: "topic orders", "login alice ...".
std::vector<std::string> lost_since(const Inventory& before, const Inventory& present);

}  // namespace ballast::coordinator
