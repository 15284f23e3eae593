// Moves a cluster from combined mode to dedicated controllers. This is a scale operation whose goal
// has the step kSplitStep, and `controllers.split` records that it is unfinished.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

inline constexpr const char* kSplitStep = "split";

inline constexpr std::string_view kFindUnawareBrokers = "find-unaware-brokers";
inline constexpr std::string_view kFindCombinedBrokers = "find-combined-brokers";
inline constexpr std::string_view kEndBrokerVotes = "end-broker-votes";
inline constexpr std::string_view kUnregisterCombined = "unregister-combined";
inline constexpr std::string_view kEndSplit = "end-split";

// Returns the brokers that may be, or may have been, controllers in combined mode.
std::vector<const NodeView*> first_brokers(const ClusterView& view);

// Refuses the restarts if they cause downtime that the goal does not allow.
Result<void> check_split_downtime(const Goal& goal, const ClusterView& view);
// Refuses to leave combined mode if a later stage would be refused.
Result<void> check_split_may_begin(const Goal& goal, const ClusterView& view,
                                   const Instances& instances);

// `add` starts the new controllers, and `voters` makes them voters.
std::vector<Stage> split_stages(const Stage& add, const Stage& voters);

}  // namespace ballast::coordinator
