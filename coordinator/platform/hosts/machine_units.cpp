#include "coordinator/platform/hosts/machine_units.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/platform/local/processes.hpp"

namespace ballast {

bool has_systemd() {
    return ::geteuid() == 0 && is_present("/run/systemd/system");
}

std::string unit_name(const std::string& cluster, const std::string& service) {
    return fmt::format("ballast-{}-{}.service", cluster, service);
}

Result<void> remove_unit(const std::string& cluster, const std::string& service) {
    const auto unit = unit_name(cluster, service);
    TRY_VOID(run_tool({"/usr/bin/systemctl", "disable", "--now", unit}));
    std::error_code error;
    std::filesystem::remove(std::filesystem::path(kUnits) / unit, error);
    return {};
}

Result<void> run_tool(std::vector<std::string> argv) {
    SystemProcesses processes;
    const auto outcomes =
        processes.run({{.argv = argv, .limit = std::chrono::minutes(1)}}, [] { return false; });
    TRY(const auto outcome, outcomes.front());
    return outcome.status == 0 ? Result<void>()
                               : fail(ErrorKind::io, fmt::format("{} failed: {}", join(argv, " "),
                                                                 trim(outcome.output)));
}

}  // namespace ballast
