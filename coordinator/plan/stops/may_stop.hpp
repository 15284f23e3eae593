// May these nodes be stopped now, together? Pure.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/guard/effect.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

enum class Answer : std::uint8_t { yes, no, unknown };
std::string_view to_string(Answer answer);

struct StopPolicy {
    int spare = 0;  // further failures that every partition must survive meanwhile
    // Partitions that can never spare a replica (RF 1, RF = min ISR) and a lone ZooKeeper server
    // may be unavailable meanwhile; what that costs is in MayStop::costs.
    bool allow_unavailable = false;
    // A broker may stop while dedicated controllers or ZooKeeper have only a majority, and one of
    // those may stop while a broker is down.
    bool by_role = false;
    // The agent checks the next start with that configuration, so the present one does not count.
    bool has_new_configuration = false;

    // The only way from a user's consent to the stop rule.
    static StopPolicy of(const guard::Consent& consent) {
        return {.allow_unavailable = consent.unavailable};
    }
    // Judges as if the downtime were accepted.
    constexpr StopPolicy with_consent() const {
        auto policy = *this;
        policy.allow_unavailable = true;
        return policy;
    }
    StopPolicy for_each_role() const {
        auto policy = *this;
        policy.by_role = true;
        return policy;
    }
    // Whether a blocker with this code is only a cost.
    bool excuses(std::string_view code) const;
    bool operator==(const StopPolicy&) const = default;
};

struct MayStop {
    Answer answer = Answer::unknown;
    std::vector<std::string> nodes;
    std::vector<Blocker> blockers;  // of a no and of an unknown
    std::vector<Blocker> costs;     // of a yes
};

// Unknown, stale or contradictory facts never give yes. Only a broker that is asked about alone
// needs no agent of its own: Kafka's fresh metadata speak for it.
MayStop may_stop(const ClusterView& view, std::span<const std::string> nodes,
                 const StopPolicy& policy);

struct Evidence;

// Adds to `result` what the loss of these brokers does to the partitions. False if that is a reason
// against it.
bool judge_partitions(const ClusterView& view, std::span<const NodeView* const> brokers,
                      const Evidence& evidence, const StopPolicy& policy, MayStop& result);

// Sets the answer that follows from the blockers.
MayStop conclude(MayStop result);

}  // namespace ballast::coordinator
