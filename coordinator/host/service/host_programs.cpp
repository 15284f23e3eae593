#include "coordinator/host/service/host_programs.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/files.hpp"
#include "common/base/program_checksum.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"
#include "coordinator/host/service/coordinator_host.hpp"
#include "coordinator/host/service/host_node_control.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast {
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

Result<bool> take_update_order(const UpdateOrder& order, const std::string& installed,
                               const ClusterFolder& home) {
    const auto obeyed = HostServiceFiles(home.root).obeyed_update();
    if (order.id.empty() || order.version != installed || read_file(obeyed) == order.id) {
        return false;
    }
    if (order.allows_downgrade) {
        TRY_VOID(accept_downgrade(home, installed));
    } else if (const auto newest = newest_version(home); is_newer_version(newest, installed)) {
        return fail(ErrorKind::refused,
                    fmt::format("Ballast {} has run here; to go back on purpose, run `ballast "
                                "update --allow-downgrade`",
                                newest));
    }
    TRY_VOID(write_file_durably(obeyed, order.id, kPrivateFile));
    return true;
}

// A package gives all its files one time, so the inodes and the times of change are compared.
const HostPrograms& OwnPrograms::look() {
    const auto folder = program_folder();
    programs_.running = version();
    std::string files;
    for (const auto* const name : {"ballast", "ballast-agent", "ballast-coordinator"}) {
        if (struct stat status{}; ::stat((folder / name).c_str(), &status) == 0) {
            files += fmt::format("{} {} {} {}.{}\n", name, status.st_ino, status.st_size,
                                 status.st_ctim.tv_sec, status.st_ctim.tv_nsec);
        }
    }
    if (std::exchange(files_, files) != files && is_present(folder / "ballast-agent")) {
        programs_.agent = folder / "ballast-agent";
        programs_.installed = version_of_agent(programs_.agent);
        programs_.agent_sha256 = program_checksum(programs_.agent);
        programs_.coordinator_sha256 = program_checksum(folder / "ballast-coordinator");
        programs_.is_service_outdated = program_checksum(folder / "ballast") != own_checksum();
    }
    return programs_;
}

Result<void> OwnPrograms::follow(const UpdateOrder& order, const JoinOutcome& site) {
    if (order.id == failed_) {
        return {};
    }
    const auto obeys = take_update_order(order, look().installed, {site.home});
    if (!obeys) {
        failed_ = order.id;
        return std::unexpected(obeys.error());
    }
    if (!*obeys) {
        return {};
    }
    TRY(const auto record, read_machine_record(site.home));
    if (record.coordinator && order.coordinator_sha256 != programs_.coordinator_sha256) {
        TRY_VOID(restart_coordinator(site));
    }
    if (!programs_.is_service_outdated) {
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

}  // namespace ballast
