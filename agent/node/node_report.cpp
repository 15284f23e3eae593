// What a node says of itself, put together from its state, its JVM's health and what is wrong.
#include <fmt/format.h>
#include <string.h>
#include <unistd.h>

#include "agent/node/node.hpp"
#include "common/agent_api/stop_purpose.hpp"

namespace ballast::agent {

std::string to_string(const JvmExit& exit) {
    return exit.signal == 0
               ? fmt::format("exit {}", exit.exit_code)
               : fmt::format("killed by signal {} ({})", exit.signal, strsignal(exit.signal));
}

NodeReport Node::report() const {
    NodeReport report{.cluster = identity_.cluster,
                      .name = identity_.name,
                      .role = std::string(to_string(identity_.role)),
                      .id = identity_.id,
                      .address = identity_.address,
                      .state = std::string(to_string(state_)),
                      .ready = state_ == State::serving && health_.serving,
                      .code = finding_.code,
                      .reason = finding_.reason,
                      .next_step = finding_.next_step,
                      .since = since_,
                      .intent = journal_.intent.run ? "running" : "stopped",
                      .on_hold = journal_.hold,
                      .conditions = logged_,
                      .transitions = {transitions_.begin(), transitions_.end()},
                      .exits = {exits_.begin(), exits_.end()},
                      .agent_pid = getpid(),
                      .incarnation = incarnation(),
                      .restarts = journal_.restarts,
                      .heap_bytes = heap_bytes_,
                      .config_revision = revision_,
                      .epoch = journal_.epoch};
    report.stopped_for = journal_.intent.stopped_for.value_or("");
    if (const auto host = agent_api::host_in_maintenance(*report.stopped_for);
        !host.empty() && state_ == State::stopped) {
        report.next_step = "ballast maintenance end " + host;
    }
    report.conditions.insert(report.conditions.end(), watched_.begin(), watched_.end());
    if (not_kept_) {
        report.conditions.push_back(*not_kept_);
    }
    if (jvm_) {
        report.pid = jvm_->process.pid;
    }
    const bool in_start = state_ == State::starting || state_ == State::recovering;
    if ((in_start || state_ == State::serving) && !health_.serving && !health_.reason.empty()) {
        report.code = health_.code;
        const bool follows_crash = !exits_.empty() && !exits_.back().asked;
        const auto* const yet = follows_crash ? " yet" : " yet, as usual during a start";
        report.reason =
            in_start && health_.code == "NOT_LISTENING" ? health_.reason + yet : health_.reason;
    } else if (report.code.empty() && journal_.hold) {
        const auto hold = hold_finding();
        report.code = hold.code;
        report.reason = hold.reason;
        report.next_step = hold.next_step;
    } else if (report.code.empty() && !report.conditions.empty()) {
        const auto& first = report.conditions.front().finding;
        report.code = first.code;
        report.reason = first.reason;
        report.next_step = first.next_step;
    }
    return report;
}

void Node::on_journal(const Result<void>& kept) {
    if (kept) {
        not_kept_.reset();
        return;
    }
    const bool news = !not_kept_;
    not_kept_ = {
        .finding = {.code = "NOT_KEPT",
                    .reason = "the last command is not saved to disk yet and would be lost if the "
                              "agent exited now: " +
                              kept.error().message,
                    .next_step = "free up space on the node's volume, or find out why it is not "
                                 "writable (dmesg); the write is retried automatically"},
        .since = news ? ports_.clock->wall() : not_kept_->since};
    if (news) {
        tell(EventKind::warning, not_kept_->finding.code, not_kept_->finding.reason);
    }
}

}  // namespace ballast::agent
