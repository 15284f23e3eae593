// What a node was stopped for. An agent stores this beside the reason, which is only for people.
#pragma once

#include <string>
#include <string_view>

#include "common/agent_api/command.hpp"
#include "common/agent_api/node_report.hpp"

namespace ballast::agent_api {

inline constexpr const char* kForQuorumRecovery = "quorum-recovery";
inline constexpr const char* kRecoveryReason = "the controller quorum is being recovered";

std::string for_maintenance(const std::string& host);
std::string maintenance_reason(const std::string& host);
// Returns an empty name if the purpose is not a maintenance.
std::string host_in_maintenance(std::string_view purpose);

// It is empty if the node should run, or if a person or self-healing has stopped it.
std::string stop_purpose(const NodeReport& report);

}  // namespace ballast::agent_api
