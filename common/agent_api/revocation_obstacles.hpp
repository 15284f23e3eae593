// Why a broker does not enforce the list of revoked users that its agent holds. They are sent as
// text, in NodeReport::revocations_obstacle.
#pragma once

namespace ballast::agent_api::revocation_obstacle {

inline constexpr const char* kNeedsRestart = "NEEDS_RESTART";
inline constexpr const char* kOwnBuilder = "OWN_BUILDER";
inline constexpr const char* kCachedPrincipal = "CACHED_PRINCIPAL";
inline constexpr const char* kNotLoaded = "NOT_LOADED";

}  // namespace ballast::agent_api::revocation_obstacle
