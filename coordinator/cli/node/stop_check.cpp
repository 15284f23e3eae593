#include "coordinator/cli/node/stop_check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/agent_api/stop_purpose.hpp"
#include "common/base/advice.hpp"
#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "common/http/server.hpp"
#include "coordinator/plan/stops/node_rule.hpp"

namespace ballast::cli {
namespace {

using agent_api::Verb;
using coordinator::StopVerdict;

std::optional<StopRefusal> refuse_start_in_maintenance(const agent_api::NodeReport& report) {
    const auto host = printable(agent_api::host_in_maintenance(stop_purpose(report)));
    if (host.empty()) {
        return std::nullopt;
    }
    return StopRefusal{
        {ErrorKind::refused,
         fmt::format("{} was stopped for the maintenance of host {}, which somebody may be about "
                     "to switch off, so it was not restarted",
                     report.name, host),
         "NOT_SAFE"},
        fmt::format("run `ballast maintenance end {}`, or pass --force to start it anyway", host)};
}

StopRefusal refusal_of(const Result<StopVerdict>& verdict, const coordinator::StopRequest& stop) {
    const auto* const verb = stop.restarts ? "restarted" : "stopped";
    const auto names = join(stop.nodes, ", ");
    if (!verdict) {
        auto error = verdict.error();
        error.message = fmt::format("{} cannot be {} without the coordinator's safety check: {}",
                                    names, verb, error.message);
        return {error, "pass --force to skip the check"};
    }
    const bool is_unknown = verdict->stop.answer == coordinator::Answer::unknown;
    auto message = is_unknown
                       ? fmt::format("it is not known whether {} can be {} safely", names, verb)
                       : fmt::format("{} cannot be {} safely now", names, verb);
    for (const auto& blocker : verdict->stop.blockers) {
        message += fmt::format("\n  {}  {}", blocker.code, printable(blocker.message));
    }
    return {{is_unknown ? ErrorKind::unreachable : ErrorKind::refused, message,
             is_unknown ? "NOT_KNOWN" : "NOT_SAFE"},
            verdict->is_excusable
                ? fmt::format("pass {} to accept that downtime", flag_for(Risk::unavailable))
                : "resolve this with the help of `ballast health`, or pass --force to accept the "
                  "risk of an outage"};
}

// A coordinator that has just started, or is busy, may answer in a moment.
bool may_settle(const Result<StopVerdict>& verdict) {
    return verdict ? verdict->is_settling
                   : verdict.error().code == "NO_VIEW" || verdict.error().code == http::kBusy;
}

bool needs_a_person(const StopVerdict& verdict) {
    return verdict.is_excusable ||
           std::ranges::count(verdict.stop.blockers,
                              std::string_view(coordinator::kCannotStartAgain),
                              &coordinator::Blocker::code) > 0;
}

}  // namespace

std::optional<StopRefusal> check_stop(const OrderPorts& ports, const OrderRequest& request,
                                      const std::vector<agent_api::NodeReport>& reports,
                                      SteadyTime deadline) {
    constexpr std::chrono::seconds kSettles{15};
    constexpr std::chrono::milliseconds kAskAgain{500};
    coordinator::StopRequest stop{.restarts = request.verb == Verb::restart,
                                  .policy = request.policy};
    for (const auto& report : reports) {
        // The agent itself refuses to touch a node that is on hold.
        if (report.pid != 0 && !report.on_hold) {
            stop.nodes.push_back(report.name);
        } else if (auto refusal =
                       stop.restarts ? refuse_start_in_maintenance(report) : std::nullopt) {
            return refusal;
        }
    }
    const auto settled_by = std::min(deadline, ports.clock.steady() + kSettles);
    for (bool has_told = false; !stop.nodes.empty();) {
        const auto verdict = ports.judge_stop(stop);
        if (verdict && verdict->stop.answer == coordinator::Answer::yes) {
            break;
        }
        const auto now = ports.clock.steady();
        const bool waits =
            (may_settle(verdict) && now < settled_by) ||
            (request.waits_for_turn && verdict && !needs_a_person(*verdict) && now < deadline);
        if (!waits) {
            return refusal_of(verdict, stop);
        }
        if (verdict && !verdict->stop.blockers.empty() && !std::exchange(has_told, true)) {
            ports.terminal.write(fmt::format("waiting until {} can be stopped: {}\n",
                                             join(stop.nodes, ", "),
                                             printable(verdict->stop.blockers.front().message)));
        }
        if (ports.pause(kAskAgain)) {
            return StopRefusal{
                {ErrorKind::io,
                 "interrupted before " + join(stop.nodes, ", ") + " could be stopped",
                 {}},
                {}};
        }
    }
    return std::nullopt;
}

}  // namespace ballast::cli
