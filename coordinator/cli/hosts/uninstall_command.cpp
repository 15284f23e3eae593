// `ballast node uninstall`.
#include <fmt/format.h>
#include <json/value.h>
#include <array>
#include <ranges>
#include <span>
#include "common/base/text.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/service/coordinator_host.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/platform/hosts/first_nodes.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/state_files.hpp"

namespace ballast::cli {
namespace {

constexpr std::array kCoordinatorEntries{
    "coordinator", "pki", "users", "hosts", kReplacedState, kDeclarationsFile, kExpectedHosts};
// machine.json is last, so that an interrupted command finds the installation again.
constexpr std::array kHostEntries{kHostServiceFolder,
                                  "nodes",
                                  "keys",
                                  "removed",
                                  "archives",
                                  file_name::kCaCertificate,
                                  file_name::kDocument,
                                  file_name::kNodes,
                                  file_name::kStateLock,
                                  file_name::kUpLock,
                                  kBundleFile,
                                  kInstalledHomes,
                                  kInstalledDocument,
                                  kMembersChanged,
                                  kPlacementFile,
                                  file_name::kMachine};

Result<void> remove_entries(const std::filesystem::path& home, std::span<const char* const> names,
                            const std::filesystem::path& kept_in) {
    TRY_VOID(kept_in.empty() ? Result<void>() : make_folders(kept_in, kPrivateFolder));
    for (const auto* const name : names) {
        std::error_code error;
        if (kept_in.empty()) {
            std::filesystem::remove_all(home / name, error);
        } else if (is_present(home / name)) {
            std::filesystem::rename(home / name, kept_in / name, error);
        }
        if (error) {
            return std::unexpected(
                system_error("cannot remove " + (home / name).string(), error.value()));
        }
    }
    return {};
}

Result<void> confirm_uninstall(const Reader& read, const MachineRecord& record,
                               Terminal& terminal) {
    auto running = record.nodes;
    if (record.coordinator) {
        running.emplace_back("the coordinator");
    }
    const auto risk =
        fmt::format("This {}{}.",
                    running.empty() ? "uninstalls the cluster from this host"
                                    : "stops " + join(running, ", ") + " without a safety check",
                    read.flag("purge") ? " and deletes the data" : "");
    if ((running.empty() && !read.flag("purge")) ||
        confirm_effects(guard::irreversible_effects(risk), read_consent(read), record.cluster,
                        terminal)) {
        return {};
    }
    return fail(ErrorKind::refused, "nothing was changed. " + risk +
                                        " Remove nodes with `ballast scale` first, or add --yes");
}

Result<int> run_node_uninstall(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    TRY(const auto home, find_home(choice.name, choice.dir));
    TRY(const auto record, read_machine_record(home));
    TRY(const auto site, enter_home(record.cluster, {.dir = home}));
    const ClusterFolder folder{home};
    terminal.result()["dir"] = home.string();
    if (read.flag("coordinator")) {
        const auto placement = newest_placement(folder);
        if (record.coordinator &&
            (placement.number == 0 ||
             placement.address == read_members(folder).value_or(ClusterNodes{}).coordinator)) {
            return fail(ErrorKind::refused,
                        "as far as this host knows, its coordinator is the current one; move it "
                        "first with `ballast restore FILE --take-over` on another host");
        }
        TRY_VOID(stop_service(site, "coordinator"));
        TRY_VOID(remove_entries(home, kCoordinatorEntries, {}));
        terminal.write(
            "the replaced coordinator and its keys were removed; the nodes keep running\n");
        return kExitDone;
    }
    TRY_VOID(confirm_uninstall(read, record, terminal));
    TRY_VOID(stop_service(site, "host"));
    TRY(const auto nodes, read_nodes(folder));
    for (const auto& node : nodes | std::views::reverse) {  // Brokers stop first.
        TRY_VOID(stop_service(site, node.name));
    }
    for (const auto& name : record.nodes) {  // A node that never started has only its unit.
        TRY_VOID(stop_service(site, name));
    }
    TRY_VOID(stop_service(site, "coordinator"));
    const auto kept_in = read.flag("purge")
                             ? std::filesystem::path()
                             : home / "uninstalled" / to_rfc3339(SystemClock().wall(), true);
    TRY_VOID(remove_entries(home, kCoordinatorEntries, kept_in));
    TRY_VOID(remove_entries(home, kHostEntries, kept_in));
    terminal.result()["kept_in"] = kept_in.empty() ? Json::Value() : Json::Value(kept_in.string());
    terminal.write(fmt::format("cluster {} was uninstalled from this host; its data and keys {}\n",
                               record.cluster,
                               kept_in.empty() ? "were deleted" : "are in " + kept_in.string()));
    return kExitDone;
}

}  // namespace

std::vector<CommandSpec> uninstall_rows() {
    return {
        {.path = "node uninstall",
         .run = run_node_uninstall,
         .summary = "Remove a cluster's services from this host",
         .text = "Stops the host service, the nodes and the coordinator on this host, and removes "
                 "their systemd units. The data and keys move to uninstalled/ in the cluster "
                 "directory, so that the host can join again. Log directories elsewhere are never "
                 "touched. If the host still has nodes or the coordinator, the command asks first.",
         .options = {{.name = "purge", .value = flag(), .help = "Delete the data and keys instead"},
                     {.name = "coordinator",
                      .value = flag(),
                      .help = "Only delete a coordinator that was replaced, with its keys"},
                     result_output()},
         .confirms = kDoNotAsk,
         .examples = {{"sudo ballast node uninstall", "Clean up after `ballast hosts remove`"}},
         .exit_codes = {{0, "the services were removed"},
                        {1, "no cluster is installed here"},
                        {4, "refused: it was not confirmed, or the coordinator is the current one"},
                        {5, "a node did not stop in time; run the command again"}},
         .ignores_context = true}};
}

}  // namespace ballast::cli
