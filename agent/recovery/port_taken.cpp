// Condition: an address that the JVM listens on is taken by another process.
//
// Detects: before the start, a port that cannot be bound; BindException lines at the JVM's end. A
// ZooKeeper server outlives the loss of its election port (it tries again for ever) and of its
// leader's port (it can then never lead): those show in its log alone.
// Safe action: TERM to an orphan JVM of this very ZooKeeper server; else HELD, and looked at again
// so that the start follows as soon as the port is free.
// Refuses: to end a process that is not ours, to TERM a broker (it may be recovering its logs), and
// to listen elsewhere.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "agent/recovery/jvm_refusal.hpp"
#include "agent/recovery/log_text.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {
namespace port_taken {
namespace {

constexpr std::string_view kCode = "PORT_TAKEN";
constexpr std::string_view kInUse = "Address already in use";
constexpr std::chrono::seconds kLookAgain{5};  // each look at who holds it reads all of /proc

bool is_own(const TakenPort& port) {
    return port.holder && port.holder->own_jvm;
}

std::string in_words(const TakenPort& port) {
    const auto place = fmt::format("{}:{} ({})", port.address, port.port, port.purpose);
    if (!port.holder) {
        return place + " is in use by a process that is not visible from here";
    }
    const auto& holder = *port.holder;
    return fmt::format(
        "{} is in use by process {}{}{}", place, holder.process.pid,
        is_own(port) ? ", a JVM of this node that ballast-init does not supervise" : "",
        holder.command_line.empty() ? "" : ": " + holder.command_line);
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto& taken = facts.taken_ports;
    // A lock on a log dir tells more about the holder: LOG_DIR_LOCKED.
    if (taken.empty() || std::ranges::any_of(facts.dirs, [](const DirFacts& dir) {
            return dir.lock_holder.has_value();
        })) {
        return std::nullopt;
    }
    const auto foreign = std::ranges::find_if_not(taken, is_own);
    const auto& worst = foreign == taken.end() ? taken.front() : *foreign;
    StartVerdict verdict{
        .step = StartStep::hold,
        .finding = {.code = std::string(kCode),
                    .reason = in_words(worst),
                    .next_step = "the node starts automatically when the port is free"},
        .look_again = kLookAgain};
    if (!worst.holder) {
        verdict.finding.next_step =
            "find that process (ss -ltnp, as root) and stop it; " + verdict.finding.next_step;
    } else if (!is_own(worst)) {
        verdict.finding.next_step =
            fmt::format("stop process {}, or move it to another port; {}",
                        worst.holder->process.pid, verdict.finding.next_step);
    } else if (facts.identity.role == Role::zookeeper) {
        verdict.step = StartStep::act;
        verdict.finding.next_step.clear();
        verdict.action = StopOwnJvm{worst.holder->process};
    }
    return verdict;
}

ExitVerdict ended_over(std::string reason, std::string next_step = {}) {
    // The look before the next start waits for the port, so that this is counted once.
    return {.after = AfterExit::restart,
            .finding = {.code = std::string(kCode),
                        .reason = std::move(reason),
                        .next_step = std::move(next_step)}};
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    if (const auto refusal = jvm_refusal(facts); refusal.contains(kInUse)) {
        return ended_over("a port that is set in the JVM options is already in use: " + refusal,
                          "stop the process that uses the port (ss -ltnp, as root), or change the "
                          "option in kafka.jvm, in zookeeper.jvm, or in the environment of "
                          "the node (such as JMX_PORT)");
    }
    const auto* entry = runs_kafka(facts.role) ? startup_failure_saying(facts, kInUse)
                        : facts.exit_code == 1 && !facts.served
                            ? find_entry(facts, "exiting abnormally")  // of QuorumPeerMain
                            : nullptr;
    return entry != nullptr && says(*entry, kInUse)
               ? std::optional(ended_over(sentence_with(*entry, kInUse)))
               : std::nullopt;
}

std::optional<Finding> in_log(const LogEntry& entry) {
    // Of QuorumCnxManager.Listener, and of Leader: "... /127.10.1.1:3888".
    constexpr std::array<std::string_view, 2> kBegins{"Exception while listening to address /",
                                                      "Couldn't bind to /"};
    const auto* begin =
        std::ranges::find_if(kBegins, [&](auto text) { return entry.message.starts_with(text); });
    if (begin == kBegins.end() || !entry.stack.contains(kInUse)) {
        return std::nullopt;
    }
    return Finding{.code = std::string(kCode),
                   .reason = fmt::format("ZooKeeper cannot listen on {}: {}",
                                         entry.message.substr(begin->size()), kInUse),
                   .next_step =
                       "stop the process that uses the port (ss -ltnp, as root); ZooKeeper retries "
                       "automatically"};
}

}  // namespace
}  // namespace port_taken

const Condition kPortTaken{.before_start = port_taken::before_start,
                           .after_exit = port_taken::after_exit,
                           .in_log = port_taken::in_log};

}  // namespace ballast::agent
