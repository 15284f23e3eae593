// The names that the stages of a node replacement share with their actions and with the CLI.
#pragma once

#include <string_view>

#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

// It reports an item if the operation must halt: the reason.
inline constexpr std::string_view kGiveUpPartitions = "give-up-partitions";

inline constexpr std::string_view kElectAbandoned = "elect-abandoned";
inline constexpr std::string_view kStartNewBroker = "start-broker";
inline constexpr std::string_view kAwaitBroker = "await-broker";
inline constexpr std::string_view kSetMetadataAside = "set-metadata-aside";
inline constexpr std::string_view kAddOwnVote = "add-own-vote";
inline constexpr std::string_view kRemoveOwnVote = "remove-own-vote";

// The values of Goal::step: what the node needs.
inline constexpr const char* kReplaceBroker = "broker";
inline constexpr const char* kReplaceCombined = "broker-and-vote";
inline constexpr const char* kReplaceVote = "vote";
inline constexpr const char* kReplaceMetadata = "metadata";
inline constexpr const char* kReplaceVoterMetadata = "metadata-and-vote";

// The codes with which a replacement halts, besides STAGE_FAILED and NO_PROGRESS.
inline constexpr const char* kLossNotAccepted = "LOSS_NOT_ACCEPTED";
inline constexpr const char* kReplaceRefused = "REFUSED";
inline constexpr const char* kReplaceUnreachable = "UNREACHABLE";

// Starts the goal's node, and waits until it serves.
Decision start_replaced_broker(const StageInput& input);

// Whether a leader is known to have the metadata. Only brokers report the voters, so a voter's log
// cannot be replaced without one.
bool can_copy_metadata(const ClusterView& view, bool is_voter);

}  // namespace ballast::coordinator
