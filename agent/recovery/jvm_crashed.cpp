// Condition: the JVM itself crashed.
//
// Detects: the report (hs_err) that it left at its end. One that only says that the machine gave it
// no memory: OUT_OF_MEMORY, TOO_MANY_MEMORY_MAPS.
// Safe action: starts it again, within the budget; the report stays where it is.
// Refuses: to delete a report.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"

namespace ballast::agent {
namespace jvm_crashed {
namespace {

constexpr std::string_view kCode = "JVM_CRASHED";

std::string_view remedy(std::string_view words) {
    // A page of a mapped file that cannot be had: no space for it, a bad sector, a file cut short.
    return words.starts_with("SIGBUS ")
               ? "check whether the disks of the log directories or of /tmp are full or failing "
                 "(df, dmesg)"
               : "read the top of the crash report (signal, problematic frame), then try another "
                 "Java update or check the host's memory (dmesg, memtest)";
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    const auto& crash = facts.crash;
    if (crash.file.empty()) {
        return std::nullopt;
    }
    return ExitVerdict{
        .after = AfterExit::restart,
        .finding = {.code = std::string(kCode),
                    .reason = fmt::format("the JVM crashed{}{}; the crash report is {}",
                                          crash.words.empty() ? "" : ": ", crash.words,
                                          crash.file.string()),
                    .next_step = std::string(remedy(crash.words))}};
}

}  // namespace
}  // namespace jvm_crashed

const Condition kJvmCrashed{.after_exit = jvm_crashed::after_exit};

}  // namespace ballast::agent
