// In which order, and how many at a time, nodes are restarted. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

enum class RollRole : std::uint8_t { kafka, zookeeper, all, controller };
bool is_of(Role role, RollRole wanted);

struct RollOptions {
    RollRole role = RollRole::all;
    std::vector<std::string> nodes;    // empty: all of the role
    std::optional<int> max_parallel;   // brokers at once; empty: as many as is safe
    StopPolicy policy = {};            // Its `has_new_configuration` is not journaled.
    bool allow_client_errors = false;  // The change goes on although client requests fail.
    std::string kafka_version = {};    // The restart command of an attached cluster switches to it.

    bool operator==(const RollOptions&) const = default;
};

// The same roll, as if its downtime were accepted.
inline RollOptions with_consent(RollOptions options) {
    options.policy = options.policy.with_consent();
    return options;
}

struct Batch {
    std::vector<std::string> nodes;
    std::string why;
    std::chrono::seconds expected{0};
};

struct RollPlan {
    std::vector<Batch> batches;  // in order; each is planned anew before it begins
    std::string last;            // the broker that has the controller; empty: none is planned
    std::string last_why;
    std::vector<Blocker> refused;  // nodes that are in no batch, and why
    std::vector<Blocker> costs;    // what the policy lets become unavailable
    std::chrono::seconds expected{0};
};

// What a roll with RollOptions::kafka_version needs to know beyond its plan.
struct UpgradeCheck {
    std::vector<Blocker> blockers;
    std::vector<std::string> notes;
    std::vector<std::string> nodes;  // These have to restart.
};

// Unknown, stale or contradictory facts refuse the nodes that they concern.
RollPlan plan_roll(const ClusterView& view, const RollOptions& options);

// Who is in no batch of the plan for all nodes, and why, without the work of making batches. As
// may_stop() answers for each node alone, but for a broker whose agent is silent: that one cannot
// obey.
std::vector<Blocker> restart_blockers(const ClusterView& view);

}  // namespace ballast::coordinator
