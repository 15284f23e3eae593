#include "coordinator/cli/hosts/own_services.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <functional>
#include <string>

#include "common/base/files.hpp"
#include "common/base/program_checksum.hpp"
#include "common/base/version.hpp"
#include "coordinator/cli/existing/attached_service.hpp"
#include "coordinator/cli/hosts/running_versions.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/host/service/coordinator_host.hpp"
#include "coordinator/host/service/host_programs.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast::cli {
namespace {

// One that does not answer is restarted too, because an earlier run may have been interrupted.
Result<void> update_own_coordinator(const ClusterFolder& folder,
                                    const std::function<Result<void>()>& restart,
                                    Terminal& terminal) {
    TRY(const auto program, sibling_program("ballast-coordinator"));
    const RunningCoordinator installed{std::string(version()), program_checksum(program)};
    const auto running = running_coordinator(folder);
    if (running ? *running == installed : running.error().kind == ErrorKind::refused) {
        return running ? Result<void>() : std::unexpected(running.error());
    }
    TRY_VOID(restart());
    if (!repeat_until(kServiceRestarts, [&] { return running_coordinator(folder) == installed; })) {
        return fail(
            ErrorKind::timed_out,
            fmt::format(
                "the coordinator does not answer as {} yet; check its log. If its unit starts it "
                "from another directory, install the programs there, and run that `ballast update`",
                program.string()));
    }
    terminal.write(fmt::format("the coordinator now runs Ballast {}\n", version()));
    return {};
}

Result<void> restart_local_coordinator(const ClusterFolder& folder) {
    constexpr std::chrono::seconds kStops{10};
    TRY(const auto lock, FileLock::take(folder.lock()));
    TRY_VOID(check_not_downgraded(folder, "update"));
    const SystemClock clock;
    SystemProcesses processes;
    const bool is_service = runs_as_service(folder);
    TRY_VOID(stop_init(folder.coordinator(), "the coordinator", processes, clock,
                       clock.steady() + kStops));
    if (!is_service) {
        TRY_VOID(start_coordinator(folder, program_folder(), processes));
    }
    return {};
}

// A new coordinator that cannot read the file would not start, and the cluster would have none.
Result<void> check_client_file(const ClusterFolder& folder) {
    TRY(const auto attachment, coordinator::read_attachment(folder));
    if (const auto opened = coordinator::DirectCluster::open(attachment.connection); !opened) {
        return fail(ErrorKind::refused,
                    fmt::format("the coordinator was not replaced, because Ballast {} cannot use "
                                "the cluster's client file: {}",
                                version(), opened.error().message));
    }
    return {};
}

}  // namespace

Result<void> update_local_coordinator(const ClusterFolder& folder, bool allows_downgrade,
                                      Terminal& terminal) {
    if (const auto found = find_coordinator(folder); found && found->owner != ::geteuid()) {
        return fail(ErrorKind::refused,
                    "the coordinator would restart as another user; run the command as the user "
                    "who owns " +
                        folder.root.string());
    }
    TRY_VOID(is_attached(folder) ? check_client_file(folder) : Result<void>());
    TRY_VOID(allows_downgrade ? accept_downgrade(folder, version()) : Result<void>());
    return update_own_coordinator(
        folder, [&] { return restart_local_coordinator(folder); }, terminal);
}

Result<void> update_this_host(const JoinOutcome& site, Terminal& terminal) {
    TRY(const auto record, read_machine_record(site.home));
    if (record.coordinator) {
        TRY_VOID(update_own_coordinator(
            {site.home}, [&] { return restart_coordinator(site); }, terminal));
    }
    const HostServiceFiles files(site.home);
    const auto is_current = [&] {
        return read_file(files.version()) == std::string(version()) &&
               read_file(files.checksum()) == own_checksum();
    };
    if (!is_present(files.credentials()) || is_current()) {
        return {};
    }
    TRY_VOID(restart_host_service(site));
    if (!repeat_until(kServiceRestarts, is_current)) {
        return fail(ErrorKind::timed_out,
                    fmt::format("the host service has not started as this build of Ballast {}; "
                                "check its log, and that the package has replaced the programs of "
                                "its unit",
                                version()));
    }
    terminal.write(
        fmt::format("the host service of {} now runs Ballast {}\n", site.host, version()));
    return {};
}

}  // namespace ballast::cli
