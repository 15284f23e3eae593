// Condition: a limit of the system for one process ended the JVM, or is near.
//
// Detects: at the end, "Too many open files" and "Map failed" as its reason, or a crash report with
// as many memory maps as vm.max_map_count allows; while it runs, more than four fifths of these.
// Safe action: one that had served starts again, within the budget, for at first it needs less. One
// that had not: HELD, another start would end in the same way.
// Refuses: to raise a limit, and to take this for a damaged disk or memory.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "agent/recovery/log_text.hpp"
#include "common/base/memory_maps.hpp"

namespace ballast::agent {
namespace limit_reached {
namespace {

constexpr std::string_view kFiles = "TOO_MANY_OPEN_FILES";
constexpr std::string_view kMaps = "TOO_MANY_MEMORY_MAPS";

ExitVerdict verdict(const ExitFacts& facts, std::string_view code, std::string reason,
                    std::string_view next_step) {
    return {
        .after = facts.served ? AfterExit::restart : AfterExit::hold,
        .finding = {.code = std::string(code),
                    .reason = std::move(reason),
                    .next_step = facts.served ? std::string(next_step)
                                              : fmt::format("{}; then run `ballast node start {}`",
                                                            next_step, facts.node)}};
}

// Of the whole system: "Too many open files in system".
bool is_of_process(const LogEntry& entry) {
    return !says(entry, "open files in system");
}

// A JVM that the kernel gives no memory writes a report; with as many maps as it may have, that is
// why.
bool had_all_maps(const CrashReport& crash) {
    return crash.no_memory && crash.most_memory_maps > 0 &&
           crash.memory_maps > crash.most_memory_maps / 20 * 19;
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    if (reason_of_end(facts, "Map failed") != nullptr || had_all_maps(facts.crash)) {
        return verdict(facts, kMaps,
                       "the JVM reached the kernel's limit on memory maps (vm.max_map_count); each "
                       "log segment uses two",
                       kRaiseMaps);
    }
    const auto* file = reason_of_end(facts, "Too many open files");
    if (file != nullptr && is_of_process(*file)) {
        return verdict(facts, kFiles,
                       "the JVM reached its limit on open files; each log segment uses some",
                       "raise `nofile` in /etc/security/limits.conf or LimitNOFILE= in the "
                       "service, then log in again and " +
                           remedy(facts.deployment, Remedy::restart_service));
    }
    return std::nullopt;
}

std::optional<Finding> while_running(const RunningFacts& facts) {
    if (!are_maps_short(facts.memory_maps, facts.most_memory_maps)) {
        return std::nullopt;
    }
    return Finding{.code = std::string(kMaps),
                   .reason = fmt::format("the JVM uses {} of the {} memory maps that the kernel "
                                         "allows, and it exits when they run out",
                                         facts.memory_maps, facts.most_memory_maps),
                   .next_step = std::string(kRaiseMaps) + "; the change takes effect immediately"};
}

}  // namespace
}  // namespace limit_reached

const Condition kLimitReached{.after_exit = limit_reached::after_exit,
                              .while_running = limit_reached::while_running};

}  // namespace ballast::agent
