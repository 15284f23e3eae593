// The stages that add and remove nodes of any role. Scaling and the KRaft migration share them.
#pragma once

#include <string_view>

#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

inline constexpr std::string_view kSetMembers = "set-members";
inline constexpr std::string_view kEnsureNodes = "ensure-nodes";
inline constexpr std::string_view kConfirmStarted = "confirm-started";
inline constexpr std::string_view kStopNodes = "stop-nodes";
inline constexpr std::string_view kRemoveNodes = "remove-nodes";
inline constexpr std::string_view kOfferConfiguration = "offer-configuration";
inline constexpr std::string_view kUnregisterBrokers = "unregister-brokers";
inline constexpr std::string_view kUnregisterControllers = "unregister-controllers";
inline constexpr std::string_view kFindHeldReplicas = "find-held-replicas";
inline constexpr std::string_view kFindReturnedBrokers = "find-returned-brokers";
inline constexpr std::string_view kFindOutdatedDefaults = "find-outdated-defaults";
inline constexpr std::string_view kChangeEnsemble = "change-ensemble";
inline constexpr std::string_view kAnnounceEnsemble = "announce-ensemble";
inline constexpr std::string_view kFindDependentBrokers = "find-dependent-brokers";

inline constexpr std::string_view kDrainStage = "drain";
inline constexpr std::string_view kVotersStage = "voters";
inline constexpr std::string_view kStopStage = "stop";

// The cluster configuration with the members of the goal.
document::Document with_goal(const document::Document& present, const Goal& goal);
// The same, but while the first stage adds brokers to pools, the leaving ones are still members.
document::Document with_stage_members(const document::Document& present, const Staged& staged);

// Makes the joining nodes members, starts them, and waits until they serve.
Decision add_joining_nodes(const StageInput& input);
Decision stop_leaving_nodes(const StageInput& input);
// Proves by fresh metadata that the stopped brokers hold no replica, or goes back to drain them.
Decision verify_brokers_empty(const StageInput& input);
Decision remove_leaving_nodes(const StageInput& input);
// Gives every agent the list of ZooKeeper servers for its next start.
Decision announce_ensemble(const StageInput& input);
// Adds or removes KRaft voters one at a time, in a child operation of this kind.
Decision change_votes(const StageInput& input, OperationKind kind, std::vector<std::string> nodes);

}  // namespace ballast::coordinator
