#include "common/agent_api/stop_purpose.hpp"

#include <utility>

namespace ballast::agent_api {
namespace {

constexpr std::string_view kMaintenancePurpose = "maintenance:";
constexpr std::string_view kMaintenanceReason = "maintenance of host ";

}  // namespace

std::string purpose_in_reason(const std::string& reason) {
    if (const auto at = reason.rfind(kMaintenanceReason); at != std::string::npos) {
        return for_maintenance(reason.substr(at + kMaintenanceReason.size()));
    }
    return reason.contains(kRecoveryReason) ? kForQuorumRecovery : "";
}

std::string for_maintenance(const std::string& host) {
    return std::string(kMaintenancePurpose) + host;
}

std::string maintenance_reason(const std::string& host) {
    return std::string(kMaintenanceReason) + host;
}

std::string host_in_maintenance(std::string_view purpose) {
    return std::string(
        purpose.starts_with(kMaintenancePurpose) ? purpose.substr(kMaintenancePurpose.size()) : "");
}

std::string stop_purpose(const NodeReport& report) {
    return report.run_wanted() ? "" : report.stopped_for.value_or(purpose_in_reason(report.reason));
}

void set_stop_purpose(Command& stop, std::string purpose, const NodeReport& report) {
    if (report.stopped_for) {
        stop.stopped_for = std::move(purpose);
    }
}

}  // namespace ballast::agent_api
