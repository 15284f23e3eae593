// The states of a node. They are sent as text, so that a newer agent's state can still be shown.
#pragma once

namespace ballast::node_state {

inline constexpr const char* kStopped = "STOPPED";
inline constexpr const char* kPreparing = "PREPARING";
inline constexpr const char* kStarting = "STARTING";
inline constexpr const char* kRecovering = "RECOVERING";
inline constexpr const char* kServing = "SERVING";
inline constexpr const char* kFrozen = "FROZEN";
inline constexpr const char* kDraining = "DRAINING";
inline constexpr const char* kBackoff = "BACKOFF";
inline constexpr const char* kHeld = "HELD";
inline constexpr const char* kUnknown = "UNKNOWN";  // No agent has answered.

}  // namespace ballast::node_state
