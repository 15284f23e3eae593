#include "coordinator/platform/attached/watched_node.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <csignal>
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/attached/command_processes.hpp"
#include "coordinator/platform/local/processes.hpp"

namespace ballast::coordinator {
namespace {

using boost::asio::awaitable;

std::filesystem::path restart_file(const AttachedNodes& all, std::int32_t id,
                                   std::string_view extension) {
    return all.folder.coordinator().root /
           fmt::format("restart-{}.{}", all.cluster->name_of(id), extension);
}

void take_restart(AttachedNodes& all, std::int32_t id, const NodeRestart& restart) {
    all.state->running_restarts.erase(all.nodes[id].restart.command_id);
    all.state->failed_restarts.erase(std::exchange(all.nodes[id].restart, restart).command_id);
    if (!restart.failure.empty()) {
        all.state->failed_restarts[restart.command_id] =
            fmt::format("{} {}: {}{}", all.cluster->name_of(id),
                        restart.has_left() ? "was stopped, but its restart did not complete"
                                           : "was not restarted",
                        restart.failure,
                        restart.process.pid == 0
                            ? ""
                            : "; its output is in " + restart_file(all, id, "log").string());
    }
}

awaitable<Result<void>> record_restart(AttachedNodes& all, std::int32_t id, NodeRestart restart) {
    take_restart(all, id, restart);
    co_return co_await run_blocking(all.disk, [&] {
        return write_file_durably(restart_file(all, id, "json"), restart_to_json(restart),
                                  kPrivateFile);
    });
}

// Returns whether the command has ended.
awaitable<bool> end_command(AttachedNodes& all, ProcessIdentity command) {
    std::vector<ProcessIdentity> processes;
    for (const int signal : {SIGTERM, SIGKILL}) {
        const auto found = co_await run_blocking(all.disk, [&] {
            return Result<std::vector<ProcessIdentity>>(processes_of_command(command));
        });
        std::ranges::copy(found.value_or(std::vector<ProcessIdentity>()),
                          std::back_inserter(processes));
        signal_processes(processes, signal);
        for (int i = 0; i < 50 && signal_processes(processes, 0); ++i) {
            co_await async_pause(std::chrono::milliseconds{100});
        }
    }
    co_return SystemProcesses().ended(command).has_value() ||
        identify_process(command.pid) != command;
}

// The command outlives a killed coordinator, because stopping it could leave the node down.
Result<ProcessIdentity> launch_restart(const AttachedNodes& all, const std::string& name,
                                       const std::string& version) {
    TRY(const auto attachment, read_attachment(all.folder));
    const auto command = attachment.command_for(version);
    const auto members = present_members(all.folder, *all.cluster);
    // The command or an advertised address may have changed since the roll was planned.
    if (const auto reasons = ambiguous_restarts(command, members); reasons.contains(name)) {
        return fail(ErrorKind::refused, reasons.at(name));
    }
    const auto node = std::ranges::find(members, name, &NodeIdentity::name);
    if (node == members.end()) {
        return fail(ErrorKind::refused, "it is no longer part of the cluster");
    }
    TRY(auto arguments, restart_arguments(command, *node));
    arguments.insert(arguments.begin(),
                     {"/usr/bin/env", "--chdir", attachment.connection.directory, "--"});
    return SystemProcesses().start_detached(arguments, restart_file(all, node->id, "log"));
}

}  // namespace

awaitable<Result<std::string>> WatchedNodeAgent::ask(http::ClientRequest request,
                                                     std::chrono::milliseconds limit) {
    if (request.target == "/v1/node") {
        co_return co_await report(limit);
    }
    if (request.target != "/v1/canary" && request.target != "/v1/commands") {
        co_return co_await relay_.ask(std::move(request), limit);
    }
    if (!all_.state->allows_changes) {
        co_return attached_read_only();
    }
    if (request.target == "/v1/canary") {
        all_.canary.renew();
        co_return "{}";
    }
    CO_TRY(const auto command, agent_api::parse_command(request.body));
    own_.epoch = command.epoch.value_or(own_.epoch);
    if (command.verb == agent_api::Verb::restart) {
        CO_TRY_VOID(co_await restart(command.id));
    } else if (command.verb != agent_api::Verb::claim) {
        co_return needs_agents();
    }
    co_return to_json(agent_api::to_json_value(
        {.id = command.id, .verb = std::string(to_string(command.verb)), .state = "accepted"},
        Json::objectValue));
}

// It is recorded before it runs, so that no command runs twice.
awaitable<Result<void>> WatchedNodeAgent::restart(std::string command) {
    if (own_.restart.command_id == command) {
        co_return Result<void>();
    }
    if (own_.restart.is_active) {
        co_return fail(ErrorKind::refused, "its previous restart has not finished");
    }
    const auto* const operation = all_.book().worker();
    const auto version = operation == nullptr ? "" : operation->work.options.kafka_version;
    own_.is_busy = true;
    own_.followed_since = clock_.steady();
    own_.command_ended.reset();
    own_.serving_since_cancel.reset();
    const auto recorded = co_await record_restart(
        all_, node_.id,
        {.command_id = command, .incarnation = own_.restart.incarnation, .is_active = true});
    const auto process = co_await run_blocking(all_.disk, [&]() -> Result<ProcessIdentity> {
        TRY_VOID(recorded);
        return launch_restart(all_, node_.name, version);
    });
    auto launched = own_.restart;
    launched.process = process.value_or(ProcessIdentity());
    launched.is_active = process.has_value();
    launched.failure = process ? "" : process.error().message;
    own_.is_busy = false;
    co_return co_await record_restart(all_, node_.id, std::move(launched));
}

awaitable<void> WatchedNodeAgent::follow(Presence presence) {
    if (!own_.restart.is_active || own_.is_busy) {
        co_return;
    }
    if (presence != Presence::serves) {
        own_.serving_since_cancel.reset();
    }
    const auto& process = own_.restart.process;
    RestartObservation seen{.presence = presence};
    if (!own_.command_ended) {
        const bool is_gone = identify_process(process.pid) != process;
        seen.exit_status = process.pid == 0 ? std::nullopt : SystemProcesses().ended(process);
        own_.command_ended =
            is_gone || seen.exit_status ? std::optional(clock_.steady()) : std::nullopt;
    }
    if (own_.command_ended) {
        seen.since_exit = clock_.steady() - *own_.command_ended;
        all_.state->running_restarts.erase(own_.restart.command_id);
    } else {
        all_.state->running_restarts[own_.restart.command_id] = process.pid;
    }
    if (auto next = follow_restart(own_.restart, seen); next != own_.restart) {
        // If this is lost, the roll halts at worst.
        (void)co_await record_restart(all_, node_.id, std::move(next));
    }
}

agent_api::NodeReport WatchedNodeAgent::begin_report() const {
    const auto& restart = own_.restart;
    agent_api::NodeReport node{.cluster = node_.cluster,
                               .name = node_.name,
                               .role = std::string(to_string(node_.role)),
                               .id = node_.id,
                               .state = node_state::kServing,
                               .intent = "running",
                               .incarnation = restart.incarnation,
                               .epoch = own_.epoch};
    if (restart.is_active) {
        node.state = restart.has_left() ? node_state::kStarting : node_state::kDraining;
        node.reason =
            own_.command_ended
                ? "the restart command has ended"
                : fmt::format("the restart command is running as process {}", restart.process.pid);
        node.next_step = "see " + restart_file(all_, node_.id, "log").string();
    }
    return node;
}

awaitable<Result<std::string>> WatchedNodeAgent::report(std::chrono::milliseconds limit) {
    if (!all_.has_connected) {
        co_return fail(ErrorKind::unreachable, all_.connection_problem);
    }
    CO_TRY(auto node, co_await observe(limit));
    if (std::exchange(own_.state, node.state) != node.state) {
        own_.since = clock_.wall();
    }
    if (node.state == node_state::kStopped) {
        node.incarnation.clear();
    }
    node.since = own_.since;
    node.ready = node.state == node_state::kServing;
    co_return to_json(agent_api::to_json_value(std::move(node)));
}

Result<void> load_restart(AttachedNodes& all, std::int32_t id) {
    const auto file = restart_file(all, id, "json");
    if (std::error_code ignored; std::filesystem::exists(file, ignored)) {
        TRY(const auto text, read_file(file));
        TRY(const auto restart, parse_restart(text));
        take_restart(all, id, restart);
    }
    return {};
}

awaitable<std::string> abandon_restart(AttachedNodes& all, std::int32_t id, RestartOwner owner) {
    auto& node = all.nodes[id];
    auto restart = node.restart;
    const auto now = SystemClock().steady();
    const auto since = node.serving_since_cancel.value_or(now);
    node.serving_since_cancel = owner == RestartOwner::waits ? std::nullopt : std::optional(since);
    const bool is_running = identify_process(restart.process.pid) == restart.process;
    if (node.is_busy || !should_abandon(restart, owner, is_running, now - since)) {
        co_return "";
    }
    restart.failure = "the roll was cancelled";
    if (is_running) {
        node.is_busy = true;
        const bool has_ended = co_await end_command(all, restart.process);
        node.is_busy = false;
        restart.failure +=
            fmt::format(", and the restart command (process {}) {}", restart.process.pid,
                        has_ended ? "was ended" : "still runs; end it yourself unless it is Kafka");
    }
    restart.is_active = false;
    (void)co_await record_restart(all, id, restart);  // The next coordinator would do this again.
    co_return fmt::format("{}: {}", all.cluster->name_of(id), restart.failure);
}

}  // namespace ballast::coordinator
