#include "common/agent_api/stop_purpose.hpp"

namespace ballast::agent_api {
namespace {

constexpr std::string_view kMaintenancePurpose = "maintenance:";

}  // namespace

std::string for_maintenance(const std::string& host) {
    return std::string(kMaintenancePurpose) + host;
}

std::string maintenance_reason(const std::string& host) {
    return "maintenance of host " + host;
}

std::string host_in_maintenance(std::string_view purpose) {
    return std::string(
        purpose.starts_with(kMaintenancePurpose) ? purpose.substr(kMaintenancePurpose.size()) : "");
}

std::string stop_purpose(const NodeReport& report) {
    return report.run_wanted() ? "" : report.stopped_for.value_or("");
}

}  // namespace ballast::agent_api
