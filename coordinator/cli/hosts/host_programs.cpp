#include "coordinator/cli/hosts/host_programs.hpp"

#include <unistd.h>

#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"
#include "coordinator/cli/hosts/coordinator_host.hpp"
#include "coordinator/cli/hosts/host_node_control.hpp"
#include "coordinator/cli/hosts/host_setup.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/local/program_folder.hpp"

namespace ballast::cli {
namespace {

bool has_service_unit(const JoinOutcome& site, const std::string& service) {
    return site.with_systemd &&
           is_present(std::filesystem::path(kUnits) / unit_name(site.cluster, service));
}

Result<void> restart_unit(const JoinOutcome& site, const std::string& service) {
    return with_privileges([&] {
        return run_tool(
            {"/usr/bin/systemctl", "restart", "--no-block", unit_name(site.cluster, service)});
    });
}

// The output is "ballast-agent VERSION (commit COMMIT)".
std::string version_of_agent(const std::filesystem::path& agent) {
    const auto ran = SystemProcesses().run({{.argv = {agent, "--version"}}}, [] { return false; });
    const auto output = ran.front().value_or(ToolOutcome{}).output;
    const auto words = split(trim(output), ' ');
    return words.size() > 1 && words[0] == "ballast-agent" ? std::string(words[1]) : "";
}

}  // namespace

Result<JoinOutcome> enter_installed_host(const std::filesystem::path& home) {
    const bool with_systemd = has_systemd();
    TRY(const auto user, choose_host_user(home, "", with_systemd));
    TRY_VOID(become_user(user));
    TRY(const auto record, read_machine_record(home));
    return JoinOutcome{.cluster = record.cluster,
                       .host = record.machine,
                       .address = {},
                       .home = home,
                       .with_systemd = with_systemd,
                       .user = user};
}

Result<void> restart_coordinator(const JoinOutcome& site) {
    if (has_service_unit(site, "coordinator")) {
        return restart_unit(site, "coordinator");
    }
    TRY_VOID(stop_service(site, "coordinator"));
    SystemProcesses processes;
    return HostNodeControl({site.home}, site.user, site.with_systemd, processes)
        .start({.cluster = site.cluster, .coordinator = true});
}

Result<void> restart_host_service(const JoinOutcome& site) {
    if (has_service_unit(site, "host")) {
        return restart_unit(site, "host");
    }
    TRY_VOID(stop_service(site, "host"));
    return start_host_service(site);
}

const HostPrograms& OwnPrograms::look() {
    constexpr std::size_t kLargestAgent = std::size_t{1} << 30U;
    const auto agent = program_folder() / "ballast-agent";
    std::error_code error;
    const auto changed = std::filesystem::last_write_time(agent, error);
    const auto size = std::filesystem::file_size(agent, error);
    programs_.running = version();
    if (!error && (changed != changed_ || size != size_)) {
        changed_ = changed;
        size_ = size;
        programs_.agent = agent;
        programs_.installed = version_of_agent(agent);
        programs_.agent_sha256 = sha256_hex(read_file(agent, kLargestAgent).value_or(""));
    }
    return programs_;
}

Result<void> OwnPrograms::follow(const std::string& update_to,
                                 const std::string& coordinator_version, const JoinOutcome& site) {
    if (update_to.empty() || update_to != programs_.installed ||
        std::exchange(restarted_for_, update_to) == update_to) {
        return {};
    }
    TRY(const auto record, read_machine_record(site.home));
    if (record.coordinator && coordinator_version != update_to) {
        TRY_VOID(restart_coordinator(site));
    }
    if (programs_.running == update_to) {
        return {};
    }
    if (has_service_unit(site, "host")) {
        return restart_unit(site, "host");
    }
    const auto program = program_folder() / "ballast";
    ::execl(program.c_str(), program.c_str(), "hosts", "serve", "--dir", site.home.c_str(),
            nullptr);
    return std::unexpected(system_error("cannot start " + program.string(), errno));
}

}  // namespace ballast::cli
