#include "coordinator/cli/node/orders.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/agent_api/stop_purpose.hpp"
#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/units.hpp"
#include "common/cluster/version_floor.hpp"
#include "coordinator/cli/node/node_result.hpp"
#include "coordinator/cli/node/stop_check.hpp"
#include "coordinator/cli/node/untouched.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/cli/status/status_output.hpp"
#include "coordinator/cli/up/next_up.hpp"

namespace ballast::cli {
namespace {

using agent_api::CommandState;
using agent_api::NodeReport;
using agent_api::Verb;

constexpr std::chrono::milliseconds kBetweenQuestions{250};
// An agent that is being replaced is there again in less; the order keeps its id.
constexpr int kSends = 4;

struct Failure {
    int exit_code = kExitNo;
    std::string message;
    std::string next;
    std::string code = {};
    // A refusal of several nodes names them itself, and is printed once.
    enum class Shown : std::uint8_t { with_name, as_it_is, not_at_all };
    Shown shown = Shown::with_name;
};

// One node on its way.
struct Errand {
    agent_api::NodeOrder order;
    std::string before;  // incarnation of its JVM
    std::string state = "-";
    std::string text;
    Colour colour = Colour::dim;
    bool settled = false;
    bool accepted = false;  // by its agent; not if there was nothing to do
    std::optional<Failure> failure;
    std::optional<NodeReport> first_report;

    const std::string& name() const { return order.node.name; }
};

void settle(Errand& errand, Colour colour, std::string text) {
    errand.settled = true;
    errand.colour = colour;
    errand.text = std::move(text);
}

void fail_errand(Errand& errand, Failure failure) {
    settle(errand, Colour::red, failure.message);
    errand.failure = std::move(failure);
}

// What an agent answered to a question or an order.
Failure to_failure(const Errand& errand, const Error& error) {
    const std::string show = "ballast node show " + errand.name();
    if (error.kind == ErrorKind::refused) {
        return {kExitRefused, fmt::format("refused: {}: {}", error.code, error.message),
                error.code == "ON_HOLD" ? "ballast node release " + errand.name() : show,
                error.code};
    }
    const bool silent = error.kind == ErrorKind::unreachable || error.kind == ErrorKind::timed_out;
    // Too late an answer is no answer: only the wait for the node itself times out.
    return {silent ? kExitUnreachable : exit_code_of(error),
            silent ? "its agent is not responding: " + error.message : error.message,
            silent ? show + "; " + remedy(errand.order.node.deployment, Remedy::start_node) : ""};
}

// A restart that the agent itself suggests gets the disk reserve.
bool suggests_restart(const NodeReport& report) {
    return report.next_start && report.next_start->restart_helps.value_or(false);
}

class Orders {
  public:
    Orders(const OrderPorts& ports, const OrderRequest& request,
           const std::vector<NodeIdentity>& nodes, SteadyTime deadline)
        : ports_(ports),
          request_(request),
          deadline_(deadline),
          begin_(ports.clock.steady()),
          area_(ports.terminal) {
        for (const NodeIdentity& node : nodes) {
            Errand errand;
            errand.order.node = node;
            errand.order.command = agent_api::make_command(request.verb, request.reason);
            errand.order.command.force_after = request.force_after;
            errand.order.command.binary = request.binary;
            errand.order.command.sha256 = request.sha256;
            errands_.push_back(std::move(errand));
        }
    }

    const std::vector<Errand>& run() {
        look(true);
        check();
        send();
        show();
        while (!pick().empty()) {
            if (ports_.clock.steady() >= deadline_) {
                give_up(kExitTimedOut,
                        fmt::format("timed out after {}; the request remains in effect",
                                    format_duration(request_.timeout)));
            } else if (ports_.pause(kBetweenQuestions)) {
                give_up(kExitNo, "interrupted while waiting; the request remains in effect");
            } else {
                look(false);
            }
            show();
        }
        return errands_;
    }

  private:
    const OrderPorts& ports_;
    const OrderRequest& request_;
    SteadyTime deadline_;
    SteadyTime begin_;
    std::vector<Errand> errands_;
    LiveArea area_;

    std::vector<Errand*> pick() {
        std::vector<Errand*> open;
        for (Errand& errand : errands_) {
            if (!errand.settled) {
                open.push_back(&errand);
            }
        }
        return open;
    }

    void look(bool first) {
        const auto open = pick();
        std::vector<NodeIdentity> nodes;
        std::vector<agent_api::NodeOrder> orders;
        for (const Errand* errand : open) {
            nodes.push_back(errand->order.node);
            orders.push_back(errand->order);
        }
        const auto reports = agent_api::ask_nodes(ports_.agents, nodes);
        const auto commands = first ? std::vector<Result<CommandState>>()
                                    : agent_api::ask_orders(ports_.agents, orders);
        for (std::size_t i = 0; i < open.size(); ++i) {
            Errand& errand = *open[i];
            const auto& report = reports[i];
            if (!report) {
                see_silence(errand, report.error(), first);
                continue;
            }
            errand.state = report->state;
            if (first) {
                errand.before = report->incarnation;
                errand.first_report = *report;
                // An agent below the floor refuses the member, but --force must still stop it.
                if (request_.verb == Verb::stop &&
                    check_version_floor({}, report->versions.agent, errand.order.node.deployment)) {
                    errand.order.command.stopped_for = "";
                }
                if (auto there = already_there(request_.verb, *report)) {
                    settle(errand, Colour::green, *std::move(there));
                }
            } else {
                take(errand, *report, commands[i]);
            }
        }
    }

    void check() {
        const auto open = pick();
        const bool ends_jvm = request_.verb == Verb::stop || request_.verb == Verb::restart;
        const bool is_checked = ends_jvm && !request_.force;
        std::vector<NodeReport> reports;
        std::ranges::transform(open, std::back_inserter(reports),
                               [](const Errand* errand) { return *errand->first_report; });
        if (const auto refusal =
                is_checked ? check_stop(ports_, request_, reports, deadline_) : std::nullopt) {
            for (Errand* errand : open) {
                fail_errand(*errand, {exit_code_of(refusal->error), refusal->error.message,
                                      refusal->next, refusal->error.code,
                                      errand == open.front() ? Failure::Shown::as_it_is
                                                             : Failure::Shown::not_at_all});
                errand->text = "not changed";
            }
            return;
        }
        for (Errand* errand : open) {
            // The check may have waited, and it holds only for the JVM that it has seen.
            errand->order.command.expires = ports_.clock.wall() + agent_api::kCommandLife;
            if (is_checked && errand->first_report->ready) {
                errand->order.command.expected_incarnation = errand->before;
            }
            warn_of_next_start(*errand->first_report);
            warn_of_maintenance(*errand->first_report);
        }
    }

    // Only a node that serves nobody, or --force, gets this far.
    void warn_of_next_start(const NodeReport& report) const {
        const bool is_suggested = request_.verb == Verb::restart && suggests_restart(report);
        if ((request_.verb == Verb::stop || request_.verb == Verb::restart) && report.next_start &&
            !is_suggested) {
            print_warning(ports_.terminal, held_next_start(report));
        }
    }

    void warn_of_maintenance(const NodeReport& report) const {
        const auto host = printable(agent_api::host_in_maintenance(stop_purpose(report)));
        if (!host.empty() && (request_.verb == Verb::start || request_.verb == Verb::restart)) {
            print_warning(ports_.terminal,
                          fmt::format("starting {0} although it was stopped for the maintenance "
                                      "of host {1}, which somebody may be about to switch off; "
                                      "only `ballast maintenance end {1}` ends a maintenance",
                                      report.name, host));
        }
    }

    static void see_silence(Errand& errand, const Error& error, bool first) {
        if (first) {
            fail_errand(errand, to_failure(errand, error));
            return;
        }
        errand.state = "-";
        errand.text = "its agent is not responding";
    }

    void take(Errand& errand, const NodeReport& report, const Result<CommandState>& command) const {
        errand.colour = state_colour(report.state, report.ready);
        errand.text = report.reason;
        const auto state = command ? std::optional(*command) : std::nullopt;
        const OrderVerdict verdict = request_.verb == Verb::upgrade_agent
                                         ? judge_upgrade(*errand.first_report, report, state)
                                         : judge_order(request_.verb, errand.before, report, state);
        if (verdict.step == OrderVerdict::Step::done) {
            const auto took = ports_.clock.steady() - begin_;
            settle(errand, Colour::green, fmt::format("{}, {}", verdict.text, seconds_text(took)));
        } else if (verdict.step == OrderVerdict::Step::refused) {
            fail_errand(errand, {kExitRefused, verdict.text, ""});
        } else if (verdict.step == OrderVerdict::Step::failed) {
            fail_errand(errand, {kExitNo, verdict.text,
                                 report.next_step.empty() ? "ballast node show " + errand.name()
                                                          : report.next_step});
        }
    }

    void send() {
        auto open = pick();
        for (int attempt = 1; !open.empty(); ++attempt) {
            const auto orders = to_vector(open, &Errand::order);
            const auto answers = agent_api::give_orders(ports_.agents, orders);
            std::vector<Errand*> again;
            for (std::size_t i = 0; i < open.size(); ++i) {
                if (answers[i]) {
                    taken(*open[i]);
                } else if (answers[i].error().kind == ErrorKind::unreachable && attempt < kSends) {
                    again.push_back(open[i]);
                } else {
                    auto failure = to_failure(*open[i], answers[i].error());
                    if (answers[i].error().kind == ErrorKind::timed_out) {
                        failure.message +=
                            fmt::format("; the request may still take effect within {} s",
                                        agent_api::kCommandLife.count());
                    }
                    fail_errand(*open[i], std::move(failure));
                }
            }
            open = std::move(again);
            if (!open.empty()) {
                (void)ports_.pause(kBetweenQuestions);
            }
        }
    }

    void taken(Errand& errand) const {
        errand.accepted = true;
        if (!request_.wait) {
            settle(errand, Colour::green, fmt::format("{} requested", to_string(request_.verb)));
        }
    }

    void give_up(int exit_code, const std::string& message) {
        for (Errand* errand : pick()) {
            const std::string last = errand->text.empty()
                                         ? errand->state
                                         : fmt::format("{}: {}", errand->state, errand->text);
            fail_errand(*errand, {exit_code, fmt::format("{} ({})", message, last),
                                  "ballast node show " + errand->name()});
        }
    }

    void show() {
        const std::string time = seconds_text(ports_.clock.steady() - begin_);
        std::vector<LiveLine> lines;
        for (const Errand& errand : errands_) {
            lines.push_back({progress_line(ports_.terminal, errand.name(), errand.colour,
                                           errand.state, printable(errand.text)),
                             errand.settled ? "" : time});
        }
        area_.show(lines);
    }
};

// The exit code; what went wrong is told.
int report(const std::vector<Errand>& errands, Terminal& terminal) {
    int code = kExitDone;
    for (const Errand& errand : errands) {
        record_node(terminal, {.name = errand.name(),
                               .state = errand.state == "-" ? node_state::kUnknown : errand.state,
                               .ok = !errand.failure,
                               .accepted = errand.accepted,
                               .message = errand.text});
        if (errand.failure && errand.failure->shown != Failure::Shown::not_at_all) {
            const auto name =
                errand.failure->shown == Failure::Shown::with_name ? errand.name() + ": " : "";
            report_error(terminal,
                         {ErrorKind::io, name + errand.failure->message, errand.failure->code},
                         errand.failure->next);
            code = code == kExitDone ? errand.failure->exit_code : code;
        }
    }
    return code;
}

// Gives the order to the node at `place`. If that fails, it names the later ones.
int order_in_turn(const OrderPorts& ports, const OrderRequest& request,
                  const std::vector<NodeIdentity>& nodes, std::size_t place, SteadyTime deadline) {
    int code = report(Orders(ports, request, {nodes[place]}, deadline).run(), ports.terminal);
    if (code == kExitDone && place + 1 < nodes.size() && ports.clock.steady() >= deadline) {
        print_problem(ports.terminal,
                      fmt::format("timed out after {}", format_duration(request.timeout)));
        code = kExitTimedOut;
    }
    if (code != kExitDone) {
        name_untouched(nodes, place + 1, ports.terminal);
    }
    return code;
}

// One probe can fail by chance, and a node that only lacked its quorum becomes ready soon after the
// others.
constexpr std::chrono::seconds kNextProbe{6};
constexpr std::chrono::seconds kRecoversWithOthers{15};

// Nodes take their turns in this order, so those that the cluster misses least come first.
enum class Sickness : std::uint8_t { no_jvm, not_ready, silent, on_hold, disk_full, none };

Sickness sickness_of(const Result<NodeReport>& report) {
    if (!report || report->on_hold) {
        return report ? Sickness::on_hold : Sickness::silent;
    }
    if (!report->ready) {
        return report->pid == 0 ? Sickness::no_jvm : Sickness::not_ready;
    }
    return suggests_restart(*report) ? Sickness::disk_full : Sickness::none;
}

// The node may be healthy, so it gets no order even if its agent would answer the next request.
int report_silence(const std::vector<NodeIdentity>& nodes, const Error& error, Terminal& terminal) {
    Errand errand;
    errand.order.node = nodes.front();
    fail_errand(errand, to_failure(errand, error));
    const int code = report({errand}, terminal);
    name_untouched(nodes, 1, terminal);
    return code;
}

}  // namespace

int give_orders(const OrderPorts& ports, const OrderRequest& request,
                const std::vector<NodeIdentity>& nodes) {
    const SteadyTime deadline = ports.clock.steady() + request.timeout;
    const bool is_upgrade = request.verb == Verb::upgrade_agent;
    if (request.verb != Verb::restart && !is_upgrade) {
        return report(Orders(ports, request, nodes, deadline).run(), ports.terminal);
    }
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        const auto ends = is_upgrade ? ports.clock.steady() + request.timeout : deadline;
        if (const int code = order_in_turn(ports, request, nodes, i, ends); code != kExitDone) {
            return code;
        }
    }
    return kExitDone;
}

int restart_sick_nodes(const OrderPorts& ports, const OrderRequest& request,
                       std::vector<NodeIdentity>& nodes) {
    const SteadyTime deadline = ports.clock.steady() + request.timeout;
    auto recovered_by = std::min(deadline, ports.clock.steady() + kNextProbe);
    while (!nodes.empty()) {
        std::vector<Sickness> found;
        const auto reports = agent_api::ask_nodes(ports.agents, nodes);
        std::ranges::transform(reports, std::back_inserter(found), sickness_of);
        const auto worst = std::ranges::min_element(found);
        if (*worst == Sickness::none) {
            break;
        }
        if ((*worst == Sickness::not_ready || *worst == Sickness::silent) &&
            ports.clock.steady() < recovered_by) {
            if (ports.pause(kBetweenQuestions)) {
                print_problem(ports.terminal, "interrupted");
                name_untouched(nodes, 0, ports.terminal);
                return kExitNo;
            }
            continue;
        }
        const auto next = nodes.begin() + (worst - found.begin());
        std::rotate(nodes.begin(), next, next + 1);
        if (const auto& seen = *(reports.begin() + (worst - found.begin())); !seen) {
            return report_silence(nodes, seen.error(), ports.terminal);
        }
        if (const int code = order_in_turn(ports, request, nodes, 0, deadline); code != kExitDone) {
            return code;
        }
        nodes.erase(nodes.begin());
        recovered_by = std::min(deadline, ports.clock.steady() + kRecoversWithOthers);
    }
    return kExitDone;
}

}  // namespace ballast::cli
