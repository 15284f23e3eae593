#include "coordinator/cli/up/up.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <ranges>
#include <thread>

#include "common/base/files.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/bootstrap.hpp"
#include "coordinator/cli/frame/interrupts.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/cli/up/cluster_start.hpp"
#include "coordinator/cli/up/coordinator_word.hpp"
#include "coordinator/cli/up/lost_quorum.hpp"
#include "coordinator/cli/up/node_explanation.hpp"
#include "coordinator/cli/up/offline_change.hpp"
#include "coordinator/cli/up/start_queue.hpp"
#include "coordinator/cli/up/stopper.hpp"
#include "coordinator/cli/up/takeover.hpp"
#include "coordinator/cli/up/up_report.hpp"
#include "coordinator/host/client/clean_stop.hpp"
#include "coordinator/host/client/suggestion.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/state/cluster_id.hpp"
#include "coordinator/state/replication_choice.hpp"

namespace ballast::cli {
namespace {

// A broker's start-up is let go on so long after Ctrl-C before it gets its TERM.
constexpr auto kStartPatience = std::chrono::seconds(30);
// Archives that are there are found sooner.
constexpr auto kArchivesAreMade = std::chrono::seconds(2);
// Until then, a quorum without a leader is no reason to ask why.
constexpr auto kElectionTakes = std::chrono::seconds(15);

class Up {
  public:
    Up(const UpOptions& options, UserFolders folders, Terminal& terminal)
        : options_(options),
          terminal_(terminal),
          start_(options, std::move(folders), processes_, clock_),
          begin_(clock_.steady()) {}

    int run();

  private:
    UpOptions options_;
    Terminal& terminal_;
    SystemClock clock_;
    SystemProcesses processes_;
    // It is empty during a prompt. A lost terminal must not leave the queued brokers unstarted.
    std::optional<Interrupts> interrupts_{std::in_place, true};
    ClusterStart start_;
    SteadyTime begin_;
    std::size_t places_ = start_places(std::thread::hardware_concurrency());
    bool has_coordinator_ = false;
    std::vector<std::string> undone_;  // The nodes serve without this, so they are still started.
    std::optional<Error> lost_quorum_;
    Json::Value node_results_{Json::arrayValue};

    int fail_with(const Error& error) { return print_error(terminal_, error); }
    void phase(std::string_view subject, std::string_view state, SteadyTime since);
    bool broken_off() { return interrupts_->count() > 0; }
    int leave_early();

    int decide();
    int confirm(const coordinator::DocumentChange& change);
    int check_machine();
    int make_and_start();
    void make_archives();
    Result<ProcessIdentity> start_queued(const std::string& name);
    void start_coordinator();
    int renew_certificates();
    WaitResult wait_for(std::vector<WaitedNode> nodes);
    int wait();
    int take_over();
    int cancel();
    int finish(const WaitResult& result);
};

void Up::phase(std::string_view subject, std::string_view state, SteadyTime since) {
    terminal_.write(progress_line(terminal_, subject, Colour::green, state,
                                  seconds_text(clock_.steady() - since)) +
                    "\n");
}

int Up::leave_early() {
    start_.abandon();
    print_problem(terminal_, "interrupted; nothing was started");
    return kExitNo;
}

int Up::decide() {
    if (const auto opened = start_.open(); !opened) {
        return fail_with(opened.error());
    }
    const auto& document = start_.document();
    terminal_.result()["name"] = start_.name();
    terminal_.result()["dir"] = start_.folder().root.string();
    terminal_.write(fmt::format(
        "cluster {} in {}: {}{}, Kafka {}{}\n", terminal_.paint(Colour::bold, start_.name()),
        start_.folder().root.string(),
        has_zookeeper(document) ? counted(document.zookeeper.replicas, "ZooKeeper server") + ", "
                                : "",
        counted(document.kafka.replicas, "broker"), document.kafka.version,
        has_zookeeper(document) ? "" : " in KRaft mode"));
    for (const auto& note : start_.notes()) {
        print_warning(terminal_, note);
    }
    if (const auto decided = start_.decide(); !decided) {
        start_.abandon();
        return fail_with(decided.error());
    }
    if (!start_.plan().blockers.empty()) {
        print_problem(terminal_, "refused:\n  " + join(start_.plan().blockers, "\n  "));
        return kExitRefused;
    }
    for (const auto& node : start_.plan().nodes) {
        if (node.lost_jvm) {
            print_warning(
                terminal_,
                fmt::format(
                    "{}: its ballast-init was killed, but its JVM (process {}, {}) is still "
                    "running: it will be restarted gracefully as soon as that is safe",
                    node.name, node.lost_jvm->process.pid, node.lost_jvm->command));
        }
    }
    const auto change = start_.change();
    if (!change) {
        return fail_with(change.error());
    }
    show_offline_change(*change, start_.declaration_changes(), terminal_);
    for (const auto& note : start_.plan().notes) {
        terminal_.write("  note: " + suggest_for(start_.name(), note) + "\n");
    }
    for (const auto& line : start_.variable_changes()) {
        terminal_.write("  " + suggest_for(start_.name(), line) + "\n");
    }
    const bool asks =
        !coordinator::effects_of(*change).empty() || !start_.plan().irreversible.empty();
    return asks ? confirm(*change) : kExitDone;
}

// Nothing is written yet, so Ctrl-C at the prompt may end the process.
int Up::confirm(const coordinator::DocumentChange& change) {
    if (broken_off()) {
        return leave_early();
    }
    interrupts_.reset();
    const auto confirmed =
        confirm_offline_change(change, start_.plan().irreversible, options_.confirmed, terminal_);
    interrupts_.emplace(true);
    begin_ = clock_.steady();  // the time at the prompt does not count toward --timeout
    return confirmed ? kExitDone : fail_with(confirmed.error());
}

int Up::check_machine() {
    const auto since = clock_.steady();
    const auto findings = start_.preflight();
    for (const auto& finding : findings) {
        if (finding.fatal) {
            print_problem(terminal_, finding.message);
        } else {
            print_warning(terminal_, finding.message);
        }
    }
    if (std::ranges::any_of(findings, &Finding::fatal)) {
        start_.abandon();
        return kExitRefused;
    }
    phase("preflight", "ok", since);
    return kExitDone;
}

// Of a cluster that runs; one that is started gets them with its other files.
int Up::renew_certificates() {
    const auto since = clock_.steady();
    const auto made = start_.renew_certificates();
    if (!made && !start_.has_agents()) {
        return fail_with(made.error());
    }
    if (!made) {
        undone_.push_back("the certificates were not renewed: " + made.error().message);
    } else if (*made != 0) {
        phase("certificates", fmt::format("{} issued", *made), since);
    }
    return kExitDone;
}

void Up::make_archives() {
    const auto since = clock_.steady();
    bool is_told = false;
    const auto warnings = start_.make_archives([&] {
        if (!is_told && clock_.steady() - since >= kArchivesAreMade) {
            is_told = true;
            terminal_.write(progress_line(terminal_, "CDS archives", Colour::yellow, "creating",
                                          "CDS archives speed up JVM startup; this takes about 20 "
                                          "s, once per Kafka and Java version") +
                            "\n");
        }
        return broken_off();
    });
    for (const auto& warning : warnings) {
        print_warning(terminal_, std::string(trim(warning)));
    }
    phase("CDS archives", warnings.empty() ? "ok" : "missing", since);
}

int Up::make_and_start() {
    auto since = clock_.steady();
    const auto made = start_.write_files();
    if (!made) {
        start_.abandon();
        return fail_with(made.error());
    }
    phase("certificates", *made == 0 ? "present" : fmt::format("{} issued", *made), since);
    const auto stop = [this] { return broken_off(); };
    if (options_.archive) {
        make_archives();
    }
    since = clock_.steady();
    const auto accepted = start_.accept_document(stop);
    if (broken_off()) {
        return leave_early();
    }
    if (!accepted) {
        return fail_with(accepted.error());
    }
    phase("configuration", "accepted", since);
    if (const auto forgotten = forget_clean_stop(start_.folder()); !forgotten) {
        return fail_with(forgotten.error());
    }
    if (const auto started = start_.start_nodes(places_); !started) {
        print_error(terminal_, started.error());
        return cancel();
    }
    return kExitDone;
}

Result<ProcessIdentity> Up::start_queued(const std::string& name) {
    if (const auto started = start_.start_node(name); !started) {
        print_error(terminal_, started.error());
        return std::unexpected(started.error());
    }
    start_coordinator();
    return start_.waited_node(name).started.value_or(ProcessIdentity());
}

// It would take queued brokers for failed ones, and place new topics without them.
void Up::start_coordinator() {
    if (!start_.queued().empty()) {
        return;
    }
    const auto coordinator = start_.start_coordinator();
    has_coordinator_ = coordinator.has_value();
    if (!coordinator) {
        undone_.push_back("the coordinator did not start: " + coordinator.error().message);
    }
}

WaitResult Up::wait_for(std::vector<WaitedNode> nodes) {
    WaitResult result;
    const auto gives_up = [this, next = clock_.steady() + kElectionTakes]() mutable {
        if (clock_.steady() >= next) {
            lost_quorum_ = find_lost_quorum(start_.folder(), start_.document(), start_.nodes());
            next = clock_.steady() + kElectionTakes;
        }
        return broken_off() || lost_quorum_;
    };
    WaitInput input{.agents = start_.agents(),
                    .processes = processes_,
                    .clock = clock_,
                    .terminal = terminal_,
                    .begin = clock_.steady(),
                    .deadline = begin_ + options_.timeout,
                    .broken_off = gives_up,
                    .on_born =
                        [this] {
                            if (const auto born = start_.record_birth(); !born) {
                                undone_.push_back(born.error().message);
                            }
                        },
                    .places = places_,
                    .start = [this](const std::string& name) { return start_queued(name); }};
    boost::asio::co_spawn(start_.io(), wait_until_ready(std::move(input), std::move(nodes)),
                          [&](const std::exception_ptr& thrown, WaitResult finished) {
                              if (thrown) {
                                  std::rethrow_exception(thrown);
                              }
                              result = std::move(finished);
                          });
    start_.io().run();
    start_.io().restart();
    if (result.verdict != Verdict::wait) {
        for (const auto& node : result.nodes) {
            node_results_.append(to_result(node));
        }
        terminal_.result()["nodes"] = node_results_;
    }
    return result;
}

int Up::wait() {
    const auto result = wait_for(start_.waited());
    // Nothing would start them once this command has ended.
    while ((result.verdict != Verdict::wait || lost_quorum_) && !start_.queued().empty() &&
           start_queued(std::string(*start_.queued().begin()))) {
    }
    if (result.verdict == Verdict::wait) {
        // After a failed start, the other nodes may already serve clients, so they keep running.
        return lost_quorum_ ? fail_with(*lost_quorum_) : broken_off() ? cancel() : kExitNo;
    }
    if (result.verdict == Verdict::ready && !start_.lost_nodes().empty()) {
        if (const int code = take_over(); code != kExitDone) {
            return code;
        }
    }
    return finish(result);
}

int Up::take_over() {
    return take_over_lost_nodes(
        {.start = start_,
         .processes = processes_,
         .clock = clock_,
         .terminal = terminal_,
         .consent = options_.confirmed,
         .broken_off = [this] { return broken_off(); },
         .wait = [this](std::vector<WaitedNode> nodes) { return wait_for(std::move(nodes)); }});
}

// Ctrl-C: what this command started is stopped, the rest goes on.
int Up::cancel() {
    std::vector<StopTarget> targets;
    for (const auto& node : start_.waited()) {
        if (node.started) {
            targets.push_back({node.identity, start_.folder().node(node.identity.name)});
        }
    }
    terminal_.write_error(fmt::format(
        "interrupted: stopping the {} nodes that this command started; brokers are allowed to "
        "finish starting first (press Ctrl-C again to stop them immediately)\n",
        targets.size()));
    const auto now = clock_.steady();
    const int so_far = interrupts_->count();
    StopInput input{.agents = start_.agents(),
                    .processes = processes_,
                    .clock = clock_,
                    .terminal = terminal_,
                    .reason = "`ballast up` was interrupted",
                    .deadline = now + options_.timeout,
                    .patience = now + kStartPatience,
                    .hurry = [&] { return interrupts_->count() > so_far; },
                    .leave = [&] { return interrupts_->count() > so_far + 1; }};
    boost::asio::co_spawn(start_.io(), stop_nodes(std::move(input), std::move(targets)),
                          [&](const std::exception_ptr& thrown, const StopResult& result) {
                              if (thrown) {
                                  std::rethrow_exception(thrown);
                              }
                              for (const auto& failure : result.failures) {
                                  print_problem(terminal_, failure.node + ": " + failure.message);
                              }
                          });
    start_.io().run();
    if (const auto stopped = start_.stop_coordinator(); !stopped) {
        print_problem(terminal_, stopped.error().message);
    }
    print_problem(terminal_, "interrupted; run `ballast up` again to resume");
    return kExitNo;
}

int Up::finish(const WaitResult& result) {
    const auto took = seconds_text(clock_.steady() - begin_);
    if (result.verdict == Verdict::ready) {
        (void)keep_cluster_id(start_.folder());  // a purge finds it later, too
        terminal_.result()["bootstrap"] = bootstrap_of(start_.nodes());
        terminal_.result()["external_bootstrap"] =
            outside_bootstrap(start_.nodes(), start_.document());
        terminal_.result()["health"] = "UNKNOWN";
        if (has_coordinator_) {
            const auto heard = hear_coordinator(start_, options_, begin_ + options_.timeout,
                                                terminal_, [this] { return broken_off(); });
            if (!heard) {
                return fail_with(in_context(heard.error(), "all nodes are ready"));
            }
        }
        terminal_.write(fmt::format("{} in {}\n", terminal_.paint(Colour::green, "ready"), took));
        terminal_.write(next_steps_after_up(start_.name(), start_.nodes(), start_.document()));
        const auto but = "all nodes are ready, but " + join(undone_, "; and ");
        return undone_.empty() ? kExitDone : fail_with({ErrorKind::io, but, "INCOMPLETE"});
    }
    for (const auto& node : result.nodes) {
        if (!is_ready(node)) {
            explain_node(node, start_, processes_, terminal_);
        }
    }
    for (const auto& problem : undone_) {
        print_problem(terminal_, problem);
    }
    for (const auto& lost : start_.lost_nodes()) {
        print_warning(terminal_,
                      fmt::format("{}: its JVM (process {}) keeps running without a ballast-init; "
                                  "run `ballast up` again when all other nodes are ready",
                                  lost.identity.name, lost.jvm.process.pid));
    }
    const auto missing = std::ranges::count_if(result.nodes, std::not_fn(is_ready));
    print_problem(
        terminal_,
        fmt::format("{} of {} nodes are not ready after {}; running nodes were left running",
                    missing, result.nodes.size(), took));
    if (const auto advice = downgrade_advice(start_.folder(), start_.document()); !advice.empty()) {
        terminal_.write_error(suggest_for(start_.name(), advice) + "\n");
    }
    std::vector<std::string> stopped;
    for (const auto& node : result.nodes) {
        if (node.report && !node.report->run_wanted()) {
            stopped.push_back(node.name);
        }
    }
    if (!stopped.empty()) {
        terminal_.failure().next =
            fmt::format("ballast node start {}{}", join(stopped, " "), name_option(start_.name()));
        terminal_.write_error(fmt::format("next: {}\n", terminal_.failure().next));
    }
    return result.verdict == Verdict::timed_out ? kExitTimedOut : kExitNo;
}

int Up::run() {
    if (const int code = decide(); code != kExitDone) {
        return code;
    }
    if (start_.starts() != 0) {
        if (const int code = check_machine(); code != kExitDone) {
            return code;
        }
        if (broken_off()) {
            return leave_early();
        }
        if (const int code = make_and_start(); code != kExitDone) {
            return code;
        }
    } else {
        const bool has_stopped = std::ranges::any_of(start_.plan().nodes, [](const NodePlan& node) {
            return node.action == NodeAction::leave_stopped;
        });
        terminal_.write(
            has_stopped
                ? "  nothing to start: `up` does not start nodes that were stopped on request\n"
                : "  all nodes are already running\n");
        if (const int code = renew_certificates(); code != kExitDone) {
            return code;
        }
    }
    if (const auto line = authorizer_warning(start_.folder(), start_.document()); !line.empty()) {
        print_warning(terminal_, suggest_for(start_.name(), line));
    }
    for (const auto& line : ending_certificates(start_.folder(), clock_.wall())) {
        print_warning(terminal_, line);
    }
    start_coordinator();
    return wait();
}

}  // namespace

int run_up(const UpOptions& options, Terminal& terminal) {
    ::umask(077);  // keys, data and logs of the nodes are nobody else's
    auto folders = user_folders();
    if (!folders) {
        return print_error(terminal, folders.error());
    }
    return Up(options, *std::move(folders), terminal).run();
}

}  // namespace ballast::cli
