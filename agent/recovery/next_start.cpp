#include "agent/recovery/next_start.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "agent/recovery/conditions.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kTryAgain{10};

bool is_own(const OtherProcess& process, pid_t jvm) {
    return process.own_jvm || process.process.pid == jvm;
}

void leave_out_own(StartFacts& facts, pid_t jvm) {
    for (auto& dir : facts.dirs) {
        // One that cannot be seen is the JVM itself: two never hold the same lock.
        if (dir.lock_holder &&
            (dir.lock_holder->process.pid == 0 || is_own(*dir.lock_holder, jvm))) {
            dir.lock_holder.reset();
        }
    }
    const auto own = [&](const TakenPort& port) {
        return port.holder && is_own(*port.holder, jvm);
    };
    // Where the JVM is seen at one port, it is not the one that cannot be seen at another.
    const bool seen = std::ranges::any_of(facts.taken_ports, own);
    std::erase_if(facts.taken_ports,
                  [&](const TakenPort& port) { return own(port) || (!port.holder && !seen); });
}

// As they are when the JVM runs well.
void take_others_for_good(StartFacts& facts) {
    facts.cluster = {.known = true, .replicas_known = true};
    for (const auto& dir : facts.dirs) {
        if (dir.meta && facts.cluster.cluster_id.empty()) {
            facts.cluster.cluster_id = dir.meta->cluster_id;
        }
    }
    facts.zookeeper.left_out = false;  // then it could follow
    facts.ensemble.others.clear();
    for (const auto& peer : facts.identity.zookeepers) {
        if (peer.id != facts.identity.id) {
            facts.ensemble.others.push_back(
                {.id = peer.id, .address = peer.address, .serving = true, .leader = true});
        }
    }
}

}  // namespace

std::optional<Finding> find_hold_of_next_start(StartFacts facts, pid_t jvm) {
    leave_out_own(facts, jvm);
    take_others_for_good(facts);
    facts.is_forecast = true;
    facts.is_requested = false;
    facts.full_disk = FullDisk::untried;  // and wants the full room
    facts.last_end_code = "STOPPED";      // the end to come is one in order
    for (const auto* condition : conditions()) {
        const auto verdict =
            condition->before_start != nullptr ? condition->before_start(facts) : std::nullopt;
        // What passes by itself, or is put right by the start, is no reason.
        if (verdict && verdict->step == StartStep::hold) {
            return verdict->finding;
        }
    }
    return std::nullopt;
}

std::optional<StartVerdict> spare_own_jvm(const StartVerdict& verdict, const StartFacts& facts) {
    const auto* stop = verdict.action ? std::get_if<StopOwnJvm>(&*verdict.action) : nullptr;
    const auto hold =
        stop == nullptr ? std::nullopt : find_hold_of_next_start(facts, stop->process.pid);
    if (!hold) {
        return std::nullopt;
    }
    return StartVerdict{
        .step = StartStep::hold,
        .finding = {.code = hold->code,
                    .reason = fmt::format(
                        "process {}, a JVM of this node that lost its ballast-init, is left "
                        "running because it could not start again after a stop: {}",
                        stop->process.pid, hold->reason),
                    .next_step = hold->next_step},
        .look_again = kTryAgain};
}

}  // namespace ballast::agent
