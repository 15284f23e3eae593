// Condition: the memory was too small, the heap's or the machine's.
//
// Detects: the JVM's farewell of -XX:+ExitOnOutOfMemoryError (exit 3; a ZooKeeper server has an
// exit 3 of its own), a start that failed with OutOfMemoryError (exit 1), or a crash report that
// says that the machine had none left: OUT_OF_MEMORY. A KILL
// while the control group's count of such kills rose: KERNEL_OUT_OF_MEMORY.
// Safe action: starts it again, within the budget.
// Refuses: to make a heap or a limit larger by itself.
#include <fmt/format.h>
#include <signal.h>

#include <array>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "agent/recovery/jvm_refusal.hpp"
#include "agent/recovery/log_text.hpp"
#include "common/cluster/role_keys.hpp"

namespace ballast::agent {
namespace out_of_memory {
namespace {

constexpr std::string_view kCode = "OUT_OF_MEMORY";
constexpr int kExitOnOutOfMemory = 3;
constexpr int kExitOfKilled = 128 + SIGKILL;  // as a shell in between tells it

struct Remedy {
    std::string_view what;  // the JVM's words
    std::string_view next_step;
};
// Where the heap is not the matter.
constexpr std::array kRemedies{
    Remedy{"native thread",
           "the heap is not the cause; raise the thread limit (ulimit -u, pids.max)"},
    Remedy{"Direct buffer memory",
           "the heap is not the cause; raise -XX:MaxDirectMemorySize, which defaults to the heap "
           "size"},
    Remedy{"Metaspace", "the heap is not the cause; raise or remove -XX:MaxMetaspaceSize"},
    Remedy{"Compressed class space",
           "the heap is not the cause; raise or remove -XX:CompressedClassSpaceSize"},
    Remedy{"There is insufficient memory",  // of a crash report
           "stop other programs on this host, or set smaller heaps; ulimit -v and "
           "vm.overcommit_memory also limit the available memory"},
};

std::string remedy(const ExitFacts& facts, std::string_view what) {
    for (const auto& row : kRemedies) {
        if (what.contains(row.what)) {
            return std::string(row.next_step);
        }
    }
    return fmt::format(
        "if this happens again, raise {} in the cluster configuration together with the "
        "memory limit, then {}",
        heap_key(facts.role, facts.heap_pool),
        ballast::remedy(facts.deployment, ballast::Remedy::apply_correction));
}

// "Java heap space", "Metaspace", …; "unknown" where the JVM did not say; nothing: it did not end
// for its own memory.
std::optional<std::string> shortage(const ExitFacts& facts) {
    constexpr std::string_view kError = "java.lang.OutOfMemoryError: ";
    constexpr std::string_view kFarewell = "Terminating due to java.lang.OutOfMemoryError: ";
    if (facts.crash.no_memory) {
        return facts.crash.words;
    }
    if (facts.signal != 0) {
        return std::nullopt;
    }
    if (facts.exit_code == kExitOnOutOfMemory) {
        if (const auto* entry = find_entry(facts, kFarewell)) {
            return sentence_with(*entry, kFarewell).substr(kFarewell.size());
        }
        return runs_kafka(facts.role) ? std::optional<std::string>("unknown") : std::nullopt;
    }
    // The log's reader takes such a line for the JVM's own: it is an entry by itself.
    const bool failed = startup_failure(facts) != nullptr || !jvm_refusal(facts).empty();
    const auto* entry = failed ? find_entry(facts, kError) : nullptr;
    return entry == nullptr ? std::nullopt : std::optional(sentence_with(*entry, kError));
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    const bool killed = facts.signal == SIGKILL || facts.exit_code == kExitOfKilled;
    if (killed && facts.oom_killed) {
        return ExitVerdict{.after = AfterExit::restart,
                           .finding = {.code = "KERNEL_OUT_OF_MEMORY",
                                       .reason = "the kernel's OOM killer killed the JVM because "
                                                 "its cgroup reached the memory limit",
                                       .next_step = fmt::format(
                                           "raise the memory limit, or lower {}; threads, "
                                           "buffers and mapped files need memory outside the heap",
                                           heap_key(facts.role, facts.heap_pool))}};
    }
    const auto what = shortage(facts);
    if (!what) {
        return std::nullopt;
    }
    return ExitVerdict{.after = AfterExit::restart,
                       .finding = {.code = std::string(kCode),
                                   .reason = fmt::format("the JVM ran out of memory ({})", *what),
                                   .next_step = remedy(facts, *what)}};
}

}  // namespace
}  // namespace out_of_memory

const Condition kOutOfMemory{.after_exit = out_of_memory::after_exit};

}  // namespace ballast::agent
