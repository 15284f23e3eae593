#include "common/agent_api/old_versions.hpp"

#include "common/agent_api/stop_purpose.hpp"
#include "common/http/envelope.hpp"

namespace ballast::agent_api {

// Before 0.3.0 only the text tells: the router names the path, and a handler the topic or node.
bool lacks_route(const Error& error, std::string_view path) {
    return error.code == http::kUnknownRoute || error.code == "METHOD_NOT_ALLOWED" ||
           (error.code == "NOT_FOUND" && error.message.contains(path));
}

bool lacks_operation_kind(const Error& error) {
    return error.message.starts_with("/kind: ");
}

std::string purpose_in_reason(const std::string& reason) {
    constexpr std::string_view kMaintenance = "maintenance of host ";
    if (const auto at = reason.rfind(kMaintenance); at != std::string::npos) {
        return for_maintenance(reason.substr(at + kMaintenance.size()));
    }
    return reason.contains("the controller quorum is being recovered") ? kForQuorumRecovery : "";
}

bool advises_restart(const Finding& finding) {
    return finding.restart_helps.value_or(finding.code == "DISK_FULL" &&
                                          finding.next_step.contains("ballast node restart"));
}

std::string without_api_advice(const std::string& message) {
    return message.substr(0, message.rfind("; set /"));
}

}  // namespace ballast::agent_api
