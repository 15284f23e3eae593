#include "coordinator/cli/existing/attached_service.hpp"

#include <fmt/format.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/files.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/platform/hosts/node_unit.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kServiceLimit{10};

// It names the ballast-init that `serve` has become.
std::filesystem::path service_mark(const ClusterFolder& folder) {
    return folder.coordinator().run() / "service";
}

std::string mark_of(const ProcessIdentity& process) {
    return fmt::format("{} {}", process.pid, process.start_ticks);
}

Result<ClusterFolder> attached_folder(const ClusterChoice& choice) {
    TRY(auto folder, find_cluster(choice.name, choice.dir));
    if (!is_attached(folder)) {
        return fail(ErrorKind::refused,
                    "this command is only for attached clusters; on hosts, `ballast init` and "
                    "`ballast join` install the units");
    }
    return folder;
}

Result<int> run_coordinator_unit(const Reader& /*read*/, const ClusterChoice& choice,
                                 Terminal& terminal) {
    TRY(const auto folder, attached_folder(choice));
    TRY(const auto record, read_record(folder));
    TRY(const auto program, sibling_program("ballast"));
    struct stat status{};
    const auto* const owner =
        ::stat(folder.attachment().c_str(), &status) == 0 ? ::getpwuid(status.st_uid) : nullptr;
    if (owner == nullptr) {
        return fail(ErrorKind::not_found,
                    "the owner of " + folder.root.string() + " has no user name");
    }
    TRY(const auto unit, render_attached_unit(record.name, owner->pw_name, program, folder.root));
    terminal.result()["unit"] = unit;
    terminal.write(terminal.collects_result() ? "" : unit);
    return kExitDone;
}

// It needs no answer from Kafka, so that the alerts also work if the host boots during an outage.
Result<int> run_coordinator_serve(const Reader& /*read*/, const ClusterChoice& choice,
                                  Terminal& /*terminal*/) {
    TRY(const auto folder, attached_folder(choice));
    TRY(const auto init, sibling_program("ballast-init"));
    TRY(const auto program, sibling_program("ballast-coordinator"));
    TRY_VOID(stop_attached_coordinator(folder));
    TRY_VOID(write_file_durably(service_mark(folder),
                                mark_of(identify_process(::getpid()).value_or(ProcessIdentity())),
                                kPrivateFile));
    ::execl(init.c_str(), init.c_str(), "--node-dir", folder.coordinator().root.c_str(), "--agent",
            program.c_str(), nullptr);
    return std::unexpected(system_error("cannot run " + init.string(), errno));
}

}  // namespace

bool runs_as_service(const ClusterFolder& folder) {
    const auto init = SystemProcesses().find_init(folder.coordinator());
    return init.state == InitFact::State::alive &&
           read_file(service_mark(folder)) == mark_of(init.process);
}

Result<void> stop_attached_coordinator(const ClusterFolder& folder) {
    SystemProcesses processes;
    const SystemClock clock;
    return stop_init(folder.coordinator(), "the coordinator", processes, clock,
                     clock.steady() + kServiceLimit);
}

Result<void> start_attached_coordinator(const ClusterFolder& folder, const ClusterRecord& record,
                                        bool was_service) {
    SystemProcesses processes;
    const SystemClock clock;
    if (!was_service) {
        TRY_VOID(start_coordinator(folder, program_folder(), processes));
    }
    const auto up = run_here(await_coordinator(coordinator_address(record.block), clock,
                                               clock.steady() + kServiceLimit));
    const auto log = was_service ? fmt::format("`journalctl -u ballast-{}`", record.name)
                                 : folder.coordinator().init_log().string();
    return up ? up
              : std::unexpected(
                    in_context(up.error(), "the coordinator did not start (see " + log + ")"));
}

std::vector<CommandSpec> attached_service_rows() {
    return {{.path = "coordinator unit",
             .run = run_coordinator_unit,
             .summary = "Print the systemd unit for an attached cluster",
             .text = "With this unit, the coordinator starts at boot, as the user who attached the "
                     "cluster. Save it as /etc/systemd/system/ballast-NAME.service. It takes over "
                     "from a coordinator that `ballast attach` has started.",
             .options = {result_output()},
             .examples = {{"ballast coordinator unit --name prod > ballast-prod.service",
                           "Write the unit"}},
             .exit_codes = {{0, "the unit was printed"},
                            {1, "there is no such cluster"},
                            {4, "the cluster is not attached"}},
             .ignores_context = true},
            {.path = "coordinator serve",
             .run = run_coordinator_serve,
             .summary = "Serve an attached cluster in the foreground",
             .text = "The unit from `ballast coordinator unit` runs this. Another service manager "
                     "must start it again whenever it exits, because `ballast attach` and `ballast "
                     "update` end it to load their changes.",
             .examples = {{"ballast coordinator serve --name prod", "Run the coordinator"}},
             .exit_codes = {{0, "the coordinator was stopped"},
                            {1, "there is no such cluster"},
                            {4, "the cluster is not attached"}},
             .ignores_context = true}};
}

}  // namespace ballast::cli
