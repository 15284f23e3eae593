// Condition: a signal ended the JVM.
//
// Detects: exit 143 and 130 (TERM and INT that the JVM obeyed in order), a broker's exit 1 with
// "still starting up, cannot shut down", and every signal that killed it.
// Safe action: starts it again where nobody had asked, within the budget.
// Refuses: to call a broker's stop clean without the marker in every log dir.
#include <fmt/format.h>
#include <signal.h>
#include <string.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"

namespace ballast::agent {
namespace ended_by_signal {
namespace {

constexpr int kSignalBase = 128;

// By the kernel's word or, as the JVM and shells tell it, by the exit status.
int signal_of(const ExitFacts& facts) {
    return facts.signal != 0 ? facts.signal : facts.exit_code - kSignalBase;
}

bool left_unclean(const ExitFacts& facts) {
    return facts.role == Role::kafka && !facts.clean_markers;
}

std::string recovery_to_come(const ExitFacts& facts) {
    return left_unclean(facts) ? "; the next start runs log recovery" : "";
}

ExitVerdict verdict(std::string_view code, std::string reason, std::string next_step = {}) {
    return {.after = AfterExit::restart,
            .finding = {.code = std::string(code),
                        .reason = std::move(reason),
                        .next_step = std::move(next_step)}};
}

ExitVerdict stopped(const ExitFacts& facts, int signal) {
    if (!facts.asked) {
        return verdict(
            "TERMINATED",
            fmt::format("a process other than Ballast sent SIG{} to the JVM{}",
                        sigabbrev_np(signal), recovery_to_come(facts)),
            fmt::format("to keep the node stopped, run `ballast node stop {}`", facts.node));
    }
    return left_unclean(facts)
               ? verdict("STOPPED_UNCLEAN",
                         "the broker stopped as requested, but a log directory has no clean "
                         "shutdown marker; the next start runs log recovery",
                         fmt::format("run `ballast logs {} --level WARN` to see what went wrong "
                                     "during the shutdown",
                                     facts.node))
               : verdict("STOPPED", "the JVM shut down cleanly");
}

ExitVerdict killed(const ExitFacts& facts, int signal) {
    const auto* name = sigabbrev_np(signal);
    const auto reason = fmt::format(
        "{}{}{}", name == nullptr ? fmt::format("signal {}", signal) : fmt::format("SIG{}", name),
        facts.asked ? " arrived while the JVM was stopping" : " was not sent by Ballast",
        recovery_to_come(facts));
    return verdict("KILLED", reason,
                   facts.asked || signal != SIGKILL
                       ? ""
                       : "if you did not kill the JVM, check dmesg for the kernel's OOM killer");
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    const int signal = signal_of(facts);
    if (signal == SIGTERM || signal == SIGINT) {
        return stopped(facts, signal);
    }
    if (signal > 0 && signal < NSIG) {
        return killed(facts, signal);
    }
    // kafka.server.KafkaServer.shutdown, up to 3.9: then it halts.
    if (facts.role == Role::kafka && facts.exit_code == 1 && !facts.served &&
        find_entry(facts, "Kafka server is still starting up, cannot shut down!") != nullptr) {
        return verdict("STOPPED_IN_STARTUP",
                       fmt::format("{} SIGTERM during startup, which makes Kafka halt; the next "
                                   "start runs log recovery",
                                   facts.asked ? "a stop request sent" : "another process sent"));
    }
    return std::nullopt;
}

}  // namespace
}  // namespace ended_by_signal

const Condition kEndedBySignal{.after_exit = ended_by_signal::after_exit};

}  // namespace ballast::agent
