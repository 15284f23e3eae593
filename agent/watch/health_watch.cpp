#include "agent/watch/health_watch.hpp"

#include <utility>

#include "agent/config/client_gate.hpp"
#include "agent/health/probe.hpp"
#include "agent/health/refused_peers.hpp"
#include "agent/recovery/zookeeper_unreachable.hpp"

namespace ballast::agent {

HealthWatch::HealthWatch(Parts parts) : parts_(std::move(parts)) {}

void HealthWatch::watch(bool on) {
    readiness_ = {};
    refusal_.clear();
    recovery_ = {};
    zookeeper_ = {};
    unanswered_since_ = parts_.clock.steady();
    progressed_ = parts_.clock.steady();
    prober_.reset();
    if (!on) {
        return;
    }
    prober_ = std::make_unique<Prober>(
        parts_.loop, parts_.target, ProbeTimes{},
        [this](const Readiness& readiness) { on_readiness(readiness); }, probe,
        make_probe_timer(parts_.loop));
    prober_->start();
    parts_.target.was_ready = false;
}

void HealthWatch::on_entry(const LogEntry& entry) {
    if (zookeeper_.on_entry(entry)) {
        tell();
    }
    if (!readiness_.serving && refusal_.empty()) {
        refusal_ = refusal_among_brokers(entry);
        readiness_ = with_refusal(std::move(readiness_), refusal_);
    }
    auto progress = advance(recovery_, entry);
    if (progress == recovery_) {
        return;
    }
    if (progress.recovering && !recovery_.recovering) {
        recovery_began_ = parts_.clock.steady();
    }
    recovery_ = std::move(progress);
    progressed_ = parts_.clock.steady();
    tell();
}

void HealthWatch::on_readiness(const Readiness& readiness) {
    const bool answered =
        readiness.serving || (readiness.code != "NO_ANSWER" && readiness.code != "NOT_LISTENING");
    if (answered) {
        unanswered_since_.reset();
    } else if (!unanswered_since_) {
        unanswered_since_ = parts_.clock.steady();
    }
    if (readiness.serving) {
        open_client_gate(parts_.target.node);
        refusal_.clear();
    }
    readiness_ = with_refusal(readiness, refusal_);
    tell();
}

std::optional<agent_api::Recovery> HealthWatch::recovery() const {
    if (!is_recovering() || !recovery_began_) {
        return std::nullopt;
    }
    return agent_api::Recovery{.done = recovery_.done(),
                               .total = recovery_.total(),
                               .left = recovery_.left(parts_.clock.steady() - *recovery_began_)};
}

RunningWatch::Seen HealthWatch::seen(bool served) const {
    const auto since = [now = parts_.clock.steady()](SteadyTime time) {
        return std::chrono::duration_cast<std::chrono::milliseconds>(now - time);
    };
    return {
        .served = served,
        .unanswered = unanswered_since_ ? since(*unanswered_since_) : std::chrono::milliseconds{0},
        .recovering = is_recovering(),
        .no_progress = since(progressed_)};
}

void HealthWatch::tell() const {
    Health health{.serving = readiness_.serving,
                  .recovering = is_recovering(),
                  .code = readiness_.code,
                  .reason = readiness_.reason};
    if (health.recovering) {
        health.code = "LOG_RECOVERY";
        health.reason = recovery_.in_words();
    } else if (const auto since = zookeeper_.since(); since && !health.started()) {
        auto awaited = zookeeper_awaited(parts_.target.node, since, {});
        health.code = std::move(awaited.code);
        health.reason = std::move(awaited.reason);
    }
    parts_.changed(health);
}

}  // namespace ballast::agent
