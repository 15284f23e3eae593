// What the coordinator has measured of the cluster's use. It is kept in memory only.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/usage/client_load.hpp"
#include "coordinator/usage/lag_tracker.hpp"
#include "coordinator/usage/missing_acls.hpp"

namespace ballast::coordinator {

struct LagReading {
    std::optional<SteadyTime> taken;
    SteadyTime::duration took{};
    std::vector<GroupLag> groups;       // sorted by name
    std::vector<std::string> warnings;  // why groups may be missing
    std::string metrics;
    bool is_turned_off = false;
};

// An empty member was not measured.
struct LoadSample {
    WallTime at;
    std::optional<double> bytes_in = {};
    std::optional<double> bytes_out = {};
    std::optional<double> canary_ms = {};
    std::optional<double> under_replicated = {};
    std::optional<double> disk_percent = {};
};

struct TopicUse {
    std::int64_t bytes = 0;  // of all replicas
    std::optional<double> traffic;
};

// Only the event loop uses this.
struct Usage {
    LagReading lag;
    std::string mirror_metrics;
    std::deque<LoadSample> history;
    std::unordered_map<std::string, TopicUse> topics;
    // Measuring all topics is costly for the brokers, so it happens only after a request.
    bool wants_topics = false;
    std::vector<Notice> topic_notices;  // about the errors that this measurement gets
    std::optional<ClientMeasurement> clients;
    std::shared_ptr<AclObservation> acls;
};

}  // namespace ballast::coordinator
