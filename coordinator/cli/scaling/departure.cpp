#include "coordinator/cli/scaling/departure.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <chrono>

#include "common/base/files.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/migration.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/frame/interrupts.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/cli/up/stopper.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::minutes kStop{10};
constexpr std::chrono::seconds kCoordinator{10};

Result<void> stop(const ClusterFolder& folder, std::vector<StopTarget> targets,
                  Processes& processes, const Clock& clock, Terminal& terminal) {
    TRY(const auto agents, agents_of(folder));
    Interrupts interrupts;
    const auto begin = clock.steady();
    StopInput input{.agents = agents,
                    .processes = processes,
                    .clock = clock,
                    .terminal = terminal,
                    .reason = "removed from the cluster by `ballast scale`",
                    .deadline = begin + kStop,
                    .patience = begin,
                    .hurry = [] { return false; },
                    .leave = [&] { return interrupts.count() > 0; }};
    boost::asio::io_context io{1};
    StopResult result;
    boost::asio::co_spawn(io, stop_nodes(std::move(input), std::move(targets)),
                          [&](const std::exception_ptr& thrown, StopResult finished) {
                              if (thrown) {
                                  std::rethrow_exception(thrown);
                              }
                              result = std::move(finished);
                          });
    io.run();
    if (!result.failures.empty()) {
        const auto& failure = result.failures.front();
        return fail(failure.kind, failure.node + ": " + failure.message);
    }
    return result.broken_off
               ? fail(ErrorKind::refused, "interrupted: run the command again to resume")
               : Result<void>();
}

Result<void> leave(const ClusterFolder& folder, Role role, const document::Document& after,
                   bool purge, Terminal& terminal,
                   const std::function<Result<void>()>& once_stopped) {
    const SystemClock clock;
    SystemProcesses processes;
    auto lock = FileLock::take(folder.lock());
    if (!lock) {
        return std::unexpected(in_context(
            std::move(lock).error(), "another `up` or `down` is already running for this cluster"));
    }
    TRY(auto nodes, read_nodes(folder));
    const auto leaves = [&](const NodeIdentity& node) {
        return node.role == role && !has_node(after, role, node.id);
    };
    std::vector<StopTarget> targets;
    for (const auto& node : nodes) {
        const auto home = folder.node(node.name);
        if (leaves(node) && processes.find_init(home).state != InitFact::State::none) {
            targets.push_back({node, home});
        }
    }
    if (!targets.empty()) {
        TRY_VOID(stop(folder, std::move(targets), processes, clock, terminal));
    }
    if (once_stopped) {
        TRY_VOID(once_stopped());
    }
    for (const auto& node : nodes) {
        if (leaves(node)) {
            TRY_VOID(put_aside(folder, node.name, purge));
        }
    }
    std::erase_if(nodes, leaves);
    TRY_VOID(change_document(
        folder, after,
        {.at = to_rfc3339(clock.wall()),
         .by = "scale",
         .reason = fmt::format("ballast scale {} {}", to_string(role), replicas_of(after, role))}));
    TRY(const auto record, read_record(folder));
    TRY_VOID(write_coordinator(folder, record.name, coordinator_address(record.block), nodes));
    TRY_VOID(stop_init(folder.coordinator(), "the coordinator", processes, clock,
                       clock.steady() + kCoordinator));
    TRY_VOID(start_coordinator(folder, program_folder(), processes));
    return {};
}

}  // namespace

int part_with(const ClusterFolder& folder, Role role, const document::Document& after, bool purge,
              Terminal& terminal, const std::function<Result<void>()>& once_stopped) {
    const auto done = leave(folder, role, after, purge, terminal, once_stopped);
    return done ? kExitDone : print_error(terminal, done.error());
}

Result<void> put_aside(const ClusterFolder& folder, const std::string& name, bool purge) {
    const auto removed = folder.root / "removed";
    TRY_VOID(make_folders(removed, 0700));
    auto place = removed / name;
    std::error_code error;
    for (int next = 2; std::filesystem::exists(place, error); ++next) {
        place = removed / fmt::format("{}-{}", name, next);
    }
    TRY_VOID(rename_durably(folder.node(name).root, place));
    if (purge) {
        std::filesystem::remove_all(place, error);
    }
    return error ? fail(ErrorKind::io, fmt::format("{}: {}", place.string(), error.message()))
                 : Result<void>();
}

}  // namespace ballast::cli
