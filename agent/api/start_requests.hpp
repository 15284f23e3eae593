// What callers have asked of the JVM's next start. It is kept in memory only, because an old
// request must not take effect after a crash or a reboot.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "agent/node/replica_copy.hpp"
#include "common/agent_api/dynamic_settings.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

struct SettingsRepair {
    std::string command;  // The request counts only if the node has accepted this restart.
    agent_api::DynamicSettings changes;
    SteadyTime expires;
    bool follows_crash = false;
};

struct ReplicaReplacement {
    ReplicaCopy copy;
    std::string partition;
    std::string tag;
    std::set<std::int32_t> sound_brokers;  // One of them must lead the partition.
    SteadyTime expires;
};

struct StartRequests {
    bool is_by_operator = false;
    // The node has checked that it can start with the configuration that this restart brings.
    std::string checked_restart = {};
    std::optional<SettingsRepair> settings = {};
    std::optional<ReplicaReplacement> replica = {};
    std::string replica_problem = {};  // This says why the last start kept the copy.
};

}  // namespace ballast::agent
