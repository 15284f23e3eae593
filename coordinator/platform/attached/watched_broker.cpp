#include "coordinator/platform/attached/watched_broker.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/net/blocking.hpp"
#include "coordinator/agents/relay_channel.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/local/processes.hpp"

namespace ballast::coordinator {
namespace {

using boost::asio::awaitable;

std::filesystem::path restart_file(const ClusterFolder& folder, std::int32_t id,
                                   std::string_view extension) {
    return folder.coordinator().root / fmt::format("restart-{}.{}", broker_name(id), extension);
}

void take_restart(AttachedBrokers& all, std::int32_t id, const BrokerRestart& restart) {
    all.state->failed_restarts.erase(std::exchange(all.brokers[id].restart, restart).command_id);
    if (!restart.failure.empty()) {
        all.state->failed_restarts[restart.command_id] =
            fmt::format("{} was not restarted: {}{}", broker_name(id), restart.failure,
                        restart.process.pid == 0
                            ? ""
                            : "; its output is in " + restart_file(all.folder, id, "log").string());
    }
}

// The command outlives a killed coordinator, because stopping it could leave the broker down.
Result<ProcessIdentity> launch_restart(const ClusterFolder& folder, const kafka::Broker& broker) {
    TRY(const auto attachment, read_attachment(folder));
    TRY(auto arguments, restart_arguments(attachment.restart_command, broker));
    arguments.insert(arguments.begin(),
                     {"/usr/bin/env", "--chdir", attachment.connection.directory, "--"});
    return SystemProcesses().start_detached(arguments, restart_file(folder, broker.id, "log"));
}

class WatchedBroker final : public agent_api::Agent {
  public:
    WatchedBroker(AttachedBrokers& all, std::string cluster, std::int32_t id)
        : all_(all),
          own_(all.brokers[id]),
          cluster_(std::move(cluster)),
          id_(id),
          relay_(all.cluster, id) {}

    awaitable<Result<std::string>> ask(http::ClientRequest request,
                                       std::chrono::milliseconds limit) override {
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

  private:
    AttachedBrokers& all_;
    AttachedBrokers::Broker& own_;
    std::string cluster_;
    std::int32_t id_;
    DirectAgent relay_;
    SystemClock clock_;

    awaitable<Result<void>> record(BrokerRestart restart) {
        take_restart(all_, id_, restart);
        co_return co_await run_blocking(all_.disk, [&] {
            return write_file_durably(restart_file(all_.folder, id_, "json"),
                                      restart_to_json(restart), kPrivateFile);
        });
    }

    // It is recorded before it runs, so that no command runs twice.
    awaitable<Result<void>> restart(std::string command) {
        if (own_.restart.command_id == command) {
            co_return Result<void>();
        }
        if (own_.restart.is_active) {
            co_return fail(ErrorKind::refused, "its previous restart has not finished");
        }
        own_.is_launching = true;
        own_.command_ended.reset();
        const auto recorded = co_await record(
            {.command_id = command, .incarnation = own_.restart.incarnation, .is_active = true});
        const auto process = co_await run_blocking(all_.disk, [&]() -> Result<ProcessIdentity> {
            TRY_VOID(recorded);
            return launch_restart(all_.folder, all_.cluster->broker(id_).address);
        });
        auto launched = own_.restart;
        launched.process = process.value_or(ProcessIdentity());
        launched.is_active = process.has_value();
        launched.failure = process ? "" : process.error().message;
        own_.is_launching = false;
        co_return co_await record(std::move(launched));
    }

    awaitable<Result<void>> probe(std::chrono::milliseconds limit) {
        RelayChannel channel(relay_);
        kafka::Exchange exchange(channel, "ballast");
        CO_TRY_VOID(co_await exchange.negotiate({.time = limit}));
        CO_TRY(const auto metadata, co_await kafka::ask_metadata(exchange, {}, {.time = limit}));
        all_.state->uses_zookeeper = !exchange.version(kafka::ApiKey::describe_quorum);
        co_return all_.cluster->learn(metadata);
    }

    awaitable<void> follow(Presence presence) {
        if (!own_.restart.is_active || own_.is_launching) {
            co_return;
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
        }
        if (auto next = follow_restart(own_.restart, seen); next != own_.restart) {
            (void)co_await record(std::move(next));  // If this is lost, the roll halts at worst.
        }
    }

    awaitable<Result<std::string>> report(std::chrono::milliseconds limit) {
        if (!all_.has_connected) {
            co_return fail(ErrorKind::unreachable, all_.connection_problem);
        }
        const auto answered = co_await probe(limit);
        const auto broker = all_.cluster->broker(id_);
        const bool is_gone =
            !broker.is_registered || (!answered && answered.error().code == "CONNECTION_REFUSED");
        co_await follow(is_gone ? Presence::gone : answered ? Presence::serves : Presence::unknown);
        const auto& restart = own_.restart;
        agent_api::NodeReport node{
            .cluster = cluster_,
            .name = broker_name(id_),
            .role = "kafka",
            .id = id_,
            .address = broker.address.host,
            .rack = broker.address.rack,
            .state = "SERVING",
            .intent = "running",
            .incarnation = restart.incarnation,
            .epoch = own_.epoch,
            .disks = own_.disks,
            .broker = agent_api::BrokerFigures{.offline_log_dirs = own_.offline_log_dirs},
            .canary = all_.canary.figures(id_)};
        if (restart.is_active) {
            node.state = restart.has_left() ? "STARTING" : "DRAINING";
            node.reason = own_.command_ended ? "the restart command has ended"
                                             : "the restart command is running";
            node.next_step = "see " + restart_file(all_.folder, id_, "log").string();
        } else if (!broker.is_registered) {
            node.state = "STOPPED";
            node.reason = kNotListed;
            node.next_step = kStartBroker;
            node.incarnation.clear();
        } else if (!answered) {
            co_return std::unexpected(answered.error());
        }
        if (std::exchange(own_.state, node.state) != node.state) {
            own_.since = clock_.wall();
        }
        node.since = own_.since;
        node.ready = node.state == "SERVING";
        co_return to_json(agent_api::to_json_value(std::move(node)));
    }
};

}  // namespace

Result<void> load_restart(AttachedBrokers& all, std::int32_t id) {
    const auto file = restart_file(all.folder, id, "json");
    if (std::error_code ignored; std::filesystem::exists(file, ignored)) {
        TRY(const auto text, read_file(file));
        TRY(const auto restart, parse_restart(text));
        take_restart(all, id, restart);
    }
    return {};
}

std::unique_ptr<agent_api::Agent> watch_broker(AttachedBrokers& all, std::string cluster,
                                               std::int32_t id) {
    return std::make_unique<WatchedBroker>(all, std::move(cluster), id);
}

}  // namespace ballast::coordinator
