// The agent's routes that find a damaged copy of a log and set it aside. agent/api/README.md
// describes their members.
#pragma once

namespace ballast::agent_api {

inline constexpr const char* kMetadataDamagePath = "/v1/metadata-damage";
inline constexpr const char* kReplicaCheckPath = "/v1/replica-check";
inline constexpr const char* kReplicaReplacementPath = "/v1/replica-replacement";

}  // namespace ballast::agent_api
