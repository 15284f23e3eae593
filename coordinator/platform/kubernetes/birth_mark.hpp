// That a cluster has been born, for whoever comes later: ConfigMap NAME-born. A ZooKeeper server
// that finds its volume empty may only then begin a new ensemble when nothing of the old one is
// left. Pure.
#pragma once

#include <json/value.h>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"

namespace ballast::coordinator {

// UIDs: a volume claim that was deleted and made again is another one.
using VolumeClaims = std::set<std::string>;

// Brokers that joined and have no part of the replicas yet. Only format 2 records them.
struct NewBrokers {
    std::string wish;  // the chart's version that they came with
    std::vector<std::string> names;
};

struct BirthMark {
    VolumeClaims claims;  // of all nodes; none: the mark is being taken back
    // What the cluster is; a document without a name: the mark has none.
    ClusterFiles files;
    NewBrokers joined = {};
    std::set<std::string> stopped = {};  // members that must have no pod
    // The chart's number of replicas when an operator scaled that role to another number.
    std::map<Role, int> overridden = {};
    std::string oldest_kafka = {};       // see kOldestKafka; empty: not known
    std::string cancelled_scaling = {};  // as cancelled_scaling.hpp describes it
};

inline constexpr const char* kCancelledScaling = "cancelled-scaling";

// A StatefulSet can leave out only its last pods.
int pods_of(const BirthMark& mark, const SetId& set);

// The data of the ConfigMap. Agents take a `claims` that is not empty for a birth. Errors: invalid.
Result<BirthMark> read_birth_mark(const Json::Value& config_map);
Json::Value to_data(const BirthMark& mark);
// Of a part alone.
Json::Value to_data(const document::Document& document);
Json::Value to_data(const NewBrokers& joined);
Json::Value to_data(const ClusterFiles& files);
Json::Value stopped_data(const std::set<std::string>& stopped);
// 0 ends the override.
Json::Value override_data(Role role, int in_chart);
Json::Value merged_data(const std::vector<Json::Value>& parts);

// Ends the mark. The cluster configuration and the cluster ID stay, under keys that begin with
// "previous-", for somebody who finds the volumes again.
Json::Value retired_data(const Json::Value& data);
bool is_retired(const Json::Value& data);

enum class BirthStep : std::uint8_t { none, write, take_back };

// `own` are the cluster's claims. Other UIDs than in the mark prove nothing, because a restore
// gives new ones to the same data: every node must also report that its volume is empty.
BirthStep next_birth_step(const std::optional<BirthMark>& mark, const VolumeClaims& own,
                          const ClusterView& view);

bool has_quorum(const ClusterView& view);

}  // namespace ballast::coordinator
