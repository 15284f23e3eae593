// What the agent tells of its node, and of the agent before it.
#include <fmt/format.h>

#include "agent/agent.hpp"
#include "common/base/process_identity.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {
namespace {

constexpr const char* kAgentDied = "AGENT_DIED";

}  // namespace

NodeReport Agent::report() const {
    auto report = node_.report();
    report.rss_bytes = report.pid == 0 ? 0 : resident_bytes(report.pid);
    report.rack = in_.rack;
    if (node_.state() == State::held) {
        report.config_revision = in_.accepted_revision;  // It may never have started with this one.
    }
    report.born = !in_.identity.birth;
    report.never_served = in_.identity.never_served ? std::optional(true) : std::nullopt;
    for (const auto& dir : watch_.facts().dirs) {
        report.disks.push_back({.path = dir.path.string(),
                                .free_bytes = dir.free_bytes,
                                .total_bytes = dir.total_bytes,
                                .needed_free_bytes = watch_.facts().needed_free_bytes,
                                .write_error = dir.write_error});
    }
    report.probes = all_answers(probes(report));
    report.recovery = health_.recovery();
    const auto figures = jvm_watch_.figures();
    report.broker = figures.broker;
    report.zookeeper = figures.zookeeper;
    report.gc = figures.gc;
    symptoms_.describe(report);
    report.controller = figures.controller;
    if (runs_kafka(in_.identity.role)) {
        report.controllers = in_.identity.quorum.controller_addresses();
    }
    if (in_.metadata_from) {
        report.metadata_from = to_string(*in_.metadata_from);
    }
    report.versions = in_.versions;
    report.certificate_expires = watch_.certificate_expires();
    report.canary = canary_.figures();
    report.topics_known = health_.readiness().topics_known;
    report.next_start = watch_.next_start();
    watch_.describe_metadata_log(report);
    if (auto reason = recent_deaths(before_.deaths, clock_.wall()); !reason.empty()) {
        report.conditions.push_back(
            {.finding = {.code = kAgentDied,
                         .reason = std::move(reason),
                         .next_step = "ballast support " + in_.identity.name},
             .since = before_.deaths.last});
    }
    return report;
}

void Agent::tell(const NodeEvent& event) {
    events_.append(to_entry(event));
    log(fmt::format("{} {}{}{}{}", event.state, event.code, event.code.empty() ? "" : " ",
                    event.message, event.by.empty() ? "" : " (by " + event.by + ")"));
}

void Agent::tell_action(const std::string& code, const std::string& what) {
    tell({.at = clock_.wall(),
          .kind = EventKind::action,
          .state = std::string(to_string(node_.state())),
          .code = code,
          .message = what});
}

ProbeInput Agent::probes(const NodeReport& report) const {
    const auto recovery = health_.recovery();
    const auto& broker = jvm_watch_.figures().broker;
    return {.state = node_.state(),
            .ready = report.ready,
            .served = node_.served(),
            .code = report.code,
            .reason = report.reason,
            .no_progress = health_.seen(node_.served()).no_progress,
            .lateness = watch_.lateness(),
            .left = recovery ? recovery->left : std::nullopt,
            .broker_state = broker ? broker->state : ""};
}

void Agent::watch_clients(std::chrono::seconds time, bool judges_change) {
    canary_.run_for(time);
    if (judges_change) {
        jvm_watch_.read_clients_often(time);
    }
}

void Agent::look_back() {
    if (!before_.problem.empty()) {
        log(before_.problem);
    }
    if (before_.died) {
        tell({.at = clock_.wall(),
              .kind = EventKind::warning,
              .state = std::string(to_string(node_.state())),
              .code = kAgentDied,
              .message = "the previous agent exited unexpectedly; the JVM was not affected; see "
                         "run/agent.log for its last messages"});
    }
}

}  // namespace ballast::agent
