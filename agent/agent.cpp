#include "agent/agent.hpp"

#include <fmt/format.h>
#include <signal.h>
#include <unistd.h>
#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>

#include "agent/config/client_gate.hpp"
#include "agent/facts/deregistration.hpp"
#include "agent/facts/disk_reserve.hpp"
#include "agent/init_reports.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/preparation.hpp"
#include "agent/recovery/conditions.hpp"
#include "agent/start/ask_coordinator.hpp"
#include "agent/start/start_sequence.hpp"
#include "agent/stop/departure.hpp"
#include "agent/stop/shutdown_without_quorum.hpp"
#include "common/base/bytes.hpp"
#include "common/cluster/roles.hpp"
#include "common/tls/context.hpp"

namespace ballast::agent {

namespace net = boost::asio;

Agent::Agent(Inputs inputs)
    : in_(std::move(inputs)),
      own_life_(in_.folders.run() / "agent.mark", in_.folders.state() / "agent_deaths.json"),
      signals_(loop_, SIGTERM, SIGINT),
      timer_(loop_),
      logs_({.folder = in_.folders.log(),
             .name = std::string(to_string(in_.identity.role)),
             .node = in_.identity.name,
             .format = in_.settings.log_format}),
      events_(event_store(in_.folders.log(), in_.identity.name)),
      journal_(
          loop_.get_executor(), disk_, in_.folders.journal(),
          [this](const Error& error) { node_.on_journal(std::unexpected(error)); },
          [this] { node_.on_journal({}); },
          [volume = in_.folders.volume()] { return make_room_for_journal(volume); }),
      node_(in_.identity, in_.journal, in_.accepted_revision, ports()),
      init_(loop_.get_executor(), in_.init_fd,
            {[this](const init::Message& message) { on_init_message(message); },
             [this](const std::string& why) {
                 end(1, "lost the connection to ballast-init: " + why);
             }}),
      health_({.loop = loop_.get_executor(),
               .clock = clock_,
               .target = probe_target(running_identity()),
               .changed = [this](const Health& health) { node_.on_health(health); }}),
      secrets_(in_.identity.secrets_dir),
      fetched_({.identity = in_.identity,
                .disk = log_readers_,  // the journal must not wait for these
                .clock = clock_,
                .document = [folders = in_.folders] { return load_accepted(folders); }}),
      watch_({.loop = loop_.get_executor(),
              .disk = probes_,
              .clock = clock_,
              .inputs = preparation(),
              .seen = [this] { return health_.seen(node_.served()); },
              .found =
                  [this](std::vector<Finding> findings) {
                      metrics_.observe_lateness(watch_.lateness());
                      if (auto warning = topics_warning(health_.readiness(), in_.identity.name)) {
                          findings.push_back(*std::move(warning));
                      }
                      std::ranges::move(servers_.warnings(), std::back_inserter(findings));
                      std::ranges::move(fetched_.warnings(), std::back_inserter(findings));
                      symptoms_.append_warnings(findings);
                      if (in_.blind) {
                          findings.push_back(*in_.blind);
                      }
                      node_.on_watch(findings);
                      if (const auto told = secrets_.restore(); !told.empty()) {
                          log(told);
                      }
                  }}),
      upgrade_({.node = node_,
                .journal = journal_,
                .disk = disk_,
                .folders = in_.folders,
                .replace =
                    [this](const std::string& binary) { init_.send(init::ReplaceAgent{binary}); }}),
      collector_(loop_.get_executor(), clock_,
                 {.role = in_.identity.role,
                  .rules = in_.settings.rules,
                  .log = [this](const std::string& line) { log(line); }}),
      canary_(clock_, in_.folders, in_.identity),
      symptoms_({.loop = loop_.get_executor(),
                 .reader = log_readers_,
                 .clock = clock_,
                 .folders = in_.folders,
                 .node = node_,
                 .facts = watch_.facts()}),
      jvm_watch_(
          {.loop = loop_.get_executor(),
           .thread = collector_.thread(),
           .clock = clock_,
           .node = node_,
           .on_readings = [this](auto readings) { symptoms_.on_readings(std::move(readings)); }}),
      api_{node_,
           logs_,
           events_,
           metrics_,
           clock_,
           in_.folders,
           disk_,
           log_readers_,
           [this](const Journal& journal, std::chrono::milliseconds limit) {
               return journal_.kept(journal, limit);
           },
           [this] { return report(); },
           [this] { return probes(node_.report()); },
           [this](const Command& command) {
               net::co_spawn(loop_, upgrade_.begin(command), net::detached);
           },
           &collector_,
           [this](std::chrono::seconds time, bool judges) { watch_clients(time, judges); },
           [this] { return watch_.can_start_again(); },
           [this](std::string command, document::Document document) {
               return take_offer(std::move(command), std::move(document));
           },
           [this](Peers peers) { return take_peers(std::move(peers)); }},
      intake_(loop_.get_executor(), clock_, logs_, api_.acls,
              [this](const LogEntry& entry) { on_entry(entry); }),
      servers_(loop_.get_executor(), api_,
               {.identity = in_.identity,
                .web = in_.settings.web,
                .log = [this](const std::string& line) { log(line); },
                .tell = [this](const std::string& what) { tell_action({}, what); }}) {}

NodePorts Agent::ports() {
    return {
        .clock = &clock_,
        .boot_id = boot_id(),
        .jitter = random_fraction,
        .prepare = [this](std::uint64_t ticket) { prepare(ticket); },
        .start_jvm =
            [this](const Prepared& prepared) {
                in_.versions.program = prepared.program;
                order(init::Start{prepared.argv, prepared.environment, prepared.working_directory});
            },
        .signal_jvm =
            [this](const ProcessIdentity& jvm, int number) {
                if (number == SIGQUIT && !catches_signal(jvm.pid, number)) {
                    return false;
                }
                if (number == SIGTERM && !node_.journal().intent.run && !api_.is_terminating) {
                    net::co_spawn(loop_, watch_controlled_shutdown(), net::detached);
                }
                log(fmt::format("sending signal {} to the JVM (process {})", number, jvm.pid));
                order(init::Signal{{static_cast<std::uint32_t>(jvm.pid), jvm.start_ticks},
                                   static_cast<std::uint32_t>(number)});
                return true;
            },
        .forget_exit = [this] { forget_exit(); },
        .leave = [this] { order(init::Leave{}); },
        .watch = [this](bool on) { health_.watch(on); },
        .set_timer = [this](std::chrono::milliseconds delay,
                            std::uint64_t ticket) { set_timer(delay, ticket); },
        .keep = [this](const Journal& journal) { journal_.keep(journal); },
        .served = [this] { on_served(); },
        .event = [this](const NodeEvent& event) { tell(event); },
    };
}

// Orders to init keep their order.
void Agent::order(init::Message message) {
    if (holds_back_) {
        held_back_.push_back(std::move(message));
    } else {
        init_.send(message);
    }
}

// Init tells the exit to the next agent until then: a crash in between loses nothing of it.
void Agent::forget_exit() {
    holds_back_ = true;
    journal_.when_tried([this] {
        init_.send(init::ForgetExit{});
        holds_back_ = false;
        for (const auto& message : std::exchange(held_back_, {})) {
            init_.send(message);
        }
    });
}

int Agent::run() {
    signals_.async_wait([this](boost::system::error_code error, int number) {
        if (!error) {
            end(0, fmt::format("received signal {}", number));
        }
    });
    // Before anything else: one that dies in its first moments counts, too.
    before_ = own_life_.begin(init_name(static_cast<std::uint32_t>(::getppid())), clock_.wall());
    open_client_gate(in_.identity);
    net::co_spawn(loop_, api_.acls.keep_restoring(), net::detached);
    init_.start();
    loop_.run();
    disk_.join();
    if (exit_code_ == 0) {
        own_life_.end();
    }
    journal_.flush();
    return exit_code_;
}

PreparationInputs Agent::preparation() const {
    return {.folders = in_.folders,
            .identity = in_.identity,
            .environment = in_.environment,
            .variables_unknown = in_.variables_unknown};
}

// Only once the node knows what there is, so that nobody is answered out of ignorance.
bool Agent::serve() {
    if (const auto listening = servers_.listen(); !listening) {
        end(1, listening.error().message);
        return false;
    }
    net::co_spawn(loop_, fetched_.follow([this] { return node_.served(); }), net::detached);
    tell({.at = clock_.wall(),
          .kind = EventKind::agent,
          .state = std::string(to_string(node_.state())),
          .message = fmt::format("agent {} is managing the node as process {}", in_.versions.agent,
                                 getpid())});
    init_.send(init::AgentUp{});
    return true;
}

void Agent::on_init_message(const init::Message& message) {
    if (const auto* hello = std::get_if<init::Hello>(&message)) {
        on_hello(*hello);
    } else if (const auto* started = std::get_if<init::Started>(&message)) {
        on_started(running(started->jvm, started->started_ms));
    } else if (const auto* failed = std::get_if<init::StartFailed>(&message)) {
        node_.on_start_failed(failed->message);
    } else if (const auto* exited = std::get_if<init::Exited>(&message)) {
        on_exited(*exited);
    } else if (const auto* lines = std::get_if<init::Log>(&message)) {
        intake_.add(*lines);
    } else if (const auto* dropped = std::get_if<init::LogDropped>(&message)) {
        intake_.add_dropped(dropped->lines);
    } else if (std::holds_alternative<init::Stopping>(message)) {
        stop_for_init();
    } else if (const auto* refused = std::get_if<init::Refused>(&message)) {
        log("ballast-init refused a request: " + refused->message);
        upgrade_.on_refused(refused->message);
    } else {
        end(1, "ballast-init sent a message that only an agent may send");
    }
}

void Agent::on_hello(const init::Hello& hello) {
    const auto init = init_name(hello.init_pid);
    in_.versions.init_protocol = hello.version;
    if (hello.init_pid == 1) {
        intake_.copy_to_container_log();
    }
    life_ = {.started_at = wall_time(hello.started_ms), .oom = {}};
    const auto go_on = [this, stopping = hello.stopping, failure = hello.replacement_failed] {
        look_back();
        if (stopping) {
            stop_for_init();
        }
        if (serve()) {
            upgrade_.finish(failure);
        }
    };
    switch (hello.state) {
        case init::JvmState::none:
            // Killed together with its init. In a container nobody sees those of the one before.
            if (in_.identity.role == Role::kafka && hello.init_pid != 1 &&
                has_ended_here(node_.journal().incarnation)) {
                net::co_spawn(loop_, deregister_broker(), net::detached);
            }
            node_.on_no_jvm(init);
            break;
        case init::JvmState::running: {
            const auto jvm = running(hello.jvm, hello.started_ms);
            life_.oom = OomBaseline(jvm.process.pid);
            health_.adopt(was_ready(node_.journal().history, jvm.process));
            node_.on_adopted(init, jvm);
            look_after(jvm, JvmAge::is_adopted);
            ask_heap();
            break;
        }
        case init::JvmState::exited:
            explain(exit_of({hello.jvm, hello.wait_status, hello.exited_ms}),
                    [this, init, go_on](const JvmExit& exit, const ExitVerdict& verdict) {
                        node_.on_exited_while_away(init, exit, verdict);
                        go_on();
                    });
            return;
    }
    go_on();
}

void Agent::stop_for_init() {
    api_.is_terminating = true;
    const auto stop = [this] {
        node_.stop({.leave = true, .reason = "ballast-init received a stop signal", .by = "init"});
        net::co_spawn(loop_, watch_controlled_shutdown(), net::detached);
    };
    if (in_.coordinator.empty() || !node_.report().ready) {
        stop();
        return;
    }
    await_departure(loop_.get_executor(),
                    {.folders = in_.folders,
                     .identity = in_.identity,
                     .coordinator = coordinator_address(in_.folders, in_.coordinator),
                     .clock = clock_,
                     .log = [this](const std::string& line) { log(line); },
                     .leads_brokers =
                         [this] {
                             const auto& controller = jvm_watch_.figures().controller;
                             return controller && controller->active_brokers > 0;
                         }},
                    stop);
}

net::awaitable<void> Agent::watch_controlled_shutdown() {
    auto identity = running_identity();
    identity.java_home = in_.settings.java_home;
    const auto jvm = identify_process(node_.report().pid);
    if (identity.role != Role::kafka || !identity.has_left_zookeeper() || !jvm ||
        !co_await wait_for_lost_quorum(identity.quorum, in_.folders, *jvm, clock_, disk_)) {
        co_return;
    }
    const auto ended = co_await end_wait_for_quorum(identity, *jvm, disk_);
    tell_action({},
                ended ? "the KRaft quorum is unreachable, so the broker stops without its approval"
                      : "the KRaft quorum is unreachable, and the broker may wait five minutes "
                        "for it: " +
                            ended.error().message);
}

void Agent::ask_heap() {
    net::post(probes_, [this, inputs = preparation()] {
        if (const auto facts = facts_of_machine(inputs)) {
            net::post(loop_, [this, bytes = facts->heap_bytes] { node_.on_heap_known(bytes); });
        }
    });
}

void Agent::explain(const JvmExit& exit,
                    std::function<void(const JvmExit&, const ExitVerdict&)> then) {
    auto life = life_;
    life.served = node_.served();
    auto asked = exit;
    asked.asked = node_.state() == State::draining;
    net::post(disk_, [this, exit = asked, life, inputs = preparation(), log = logs_.recent(),
                      then = std::move(then)] {
        auto account = account_for_exit(inputs, exit, life, log);
        net::post(loop_, [this, exit, account = std::move(account), then] {
            auto told = exit;
            told.clean = account.clean;
            metrics_.count_exit(account.clean ? "" : account.verdict.finding.code);
            then(told, account.verdict);
        });
    });
}

void Agent::on_started(const JvmRunning& jvm) {
    life_ = {.started_at = jvm.started_at, .oom = OomBaseline(jvm.process.pid)};
    logs_.forget_recent();
    api_.start_requests.is_by_operator = false;
    look_after(jvm, JvmAge::is_new);
    node_.on_jvm_started(jvm);
}

void Agent::look_after(const JvmRunning& jvm, JvmAge age) {
    secrets_.remember();
    watch_.start(jvm.process.pid);
    symptoms_.start(jvm.started_at);
    jvm_watch_.start(jvm.process.pid, age);
}

void Agent::on_exited(const init::Exited& exited) {
    intake_.finish();
    watch_.stop();
    symptoms_.stop();
    jvm_watch_.stop();
    const auto exit = exit_of(exited);
    log(fmt::format("the JVM (process {}) ended: {}", exit.pid, to_string(exit)));
    if (in_.identity.role == Role::kafka && node_.served()) {
        net::co_spawn(loop_, deregister_broker(), net::detached);
    }
    explain(exit, [this](const JvmExit& told, const ExitVerdict& verdict) {
        node_.on_jvm_exited(told, verdict);
    });
}

void Agent::on_entry(const LogEntry& entry) {
    metrics_.count_entry(entry.level);
    if (auto finding = find_in_log(entry)) {
        finding->next_step = document::path_for(finding->next_step, in_.identity.name);
        node_.on_log_finding(*finding);
    }
    health_.on_entry(entry);
    symptoms_.on_entry(entry);
}

void Agent::prepare(std::uint64_t ticket) {
    StartSequence sequence{
        .inputs = preparation(),
        .coordinator = coordinator_address(in_.folders, in_.coordinator),
        .asks_for_birth = in_.asks_for_birth,
        .was_ordered =
            [this](const std::string& command) {
                const auto* const taken = node_.journal().find_command(command);
                return taken != nullptr && taken->state != "failed";
            },
        .bring_secrets = [this] { return fetched_.bring(); },
        .reload_settings = [this] { return reload_settings(); },
        .last_end_code = node_.journal().last_end_code,
        .disk = disk_,
        .clock = clock_,
        .registrations = registrations_,
        .is_wanted = [this, ticket] { return node_.awaits_preparation(ticket); },
        .tell_action = [this](const std::string& code,
                              const std::string& what) { tell_action(code, what); },
        .cause_removed = [this] { node_.on_cause_removed(); },
        .requests = api_.start_requests,
        .revocations = api_.revocations};
    net::co_spawn(loop_, run_start_sequence(std::move(sequence)),
                  [this, ticket](const std::exception_ptr& failure, Preparation preparation) {
                      if (failure) {
                          end(1, "preparing the start failed unexpectedly");  // out of memory, say
                          return;
                      }
                      if (const auto* ready = std::get_if<Prepared>(&preparation)) {
                          in_.rack = ready->rack;
                          in_.metadata_from = ready->metadata_from;
                          health_.aim_at(probe_target(running_identity()));
                      }
                      node_.on_preparation(ticket, std::move(preparation));
                  });
}

void Agent::set_timer(std::chrono::milliseconds delay, std::uint64_t ticket) {
    timer_.expires_after(delay);
    timer_.async_wait([this, ticket](boost::system::error_code error) {
        if (!error) {
            node_.on_timer(ticket);
        }
    });
}

void Agent::after(std::chrono::seconds delay, std::function<void()> then) {
    const auto timer = std::make_shared<net::steady_timer>(loop_, delay);
    timer->async_wait([timer, then = std::move(then)](boost::system::error_code error) {
        if (!error) {
            then();
        }
    });
}

void Agent::log(const std::string& line) const {
    own_log_.run(
        [text =
             fmt::format("{} {} {}\n", to_rfc3339(clock_.wall(), true), in_.identity.name, line)] {
            std::fwrite(text.data(), 1, text.size(), stdout);
            std::fflush(stdout);
        },
        line.size());
}

void Agent::end(int code, const std::string& why) {
    log("the agent is exiting: " + why);
    init_.drain();  // lines that no other agent would get
    intake_.finish();
    exit_code_ = code;
    loop_.stop();
}

}  // namespace ballast::agent
