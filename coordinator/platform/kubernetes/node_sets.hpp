// How many pods a cluster's StatefulSets have. The chart leaves that out, since a smaller number
// deletes pods at once: it writes its wish beside it. Pure.
#pragma once

#include <json/forwards.h>

#include <optional>
#include <string>
#include <utility>

#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"

namespace ballast::coordinator {

inline constexpr const char* kPoolLabel = "ballast.dev/pool";

// One StatefulSet: that of a role, or that of a broker pool.
struct SetId {
    Role role;
    std::string pool;

    explicit(false) SetId(Role of_role, std::string of_pool = {})
        : role(of_role), pool(std::move(of_pool)) {}
    auto operator<=>(const SetId&) const = default;
};

SetId set_of(const ClusterNode& node);
// As the chart names it.
std::string set_name(const std::string& cluster, const SetId& set);

struct NodeSet {
    Role role = Role::kafka;
    int wanted = 0;      // annotation ballast.dev/replicas
    int pods = 1;        // spec.replicas; 1 where it is absent
    bool is_new = true;  // its spec has never been changed, as `helm upgrade --force` does
    int first_id = 0;    // spec.ordinals.start
};

// Errors: invalid: the annotation is missing, or no number.
Result<NodeSet> read_node_set(Role role, const Json::Value& stateful_set);

struct SetChange {
    std::optional<int> pods;  // to be set
    std::string undone;       // what somebody else had set; empty: nothing
};

// `members`: nodes of this role in the cluster that was born; 0: it was not.
SetChange plan_node_set(const NodeSet& set, int members);

}  // namespace ballast::coordinator
