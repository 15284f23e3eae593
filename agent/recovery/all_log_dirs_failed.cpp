// Condition: no log dir of a broker works any more.
//
// Detects: exit 1 with LogManager's farewell, "all log dirs in … have failed" while it ran, "none
// of the specified log dirs from …" at its start.
// Safe action: starts again, for a fault of storage may have passed; DIRECTORY_NOT_WRITABLE holds
// it until a probe can be written there, and DISK_FULL until there is room.
// Refuses: to touch what is on the disk.
#include <fmt/format.h>

#include <array>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {
namespace all_log_dirs_failed {
namespace {

constexpr std::string_view kCode = "ALL_LOG_DIRS_FAILED";

// kafka.log.LogManager, Kafka 1.0 to 3.9; both end by Exit.halt(1).
constexpr std::array<std::string_view, 2> kFarewells{
    "Shutdown broker because all log dirs in ",
    "Shutdown broker because none of the specified log dirs from ",
};

// The first that was reported: the later ones follow from it.
std::string why(const ExitFacts& facts) {
    for (const auto& entry : facts.recent) {
        const bool of_a_dir = entry.logger.ends_with("LogDirFailureChannel") ||
                              entry.logger.ends_with("MetaPropertiesEnsemble");
        if (of_a_dir && entry.level >= LogLevel::error) {
            return fmt::format("{}: {}", entry.message, complaint_of(entry));
        }
    }
    return {};
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    if (!runs_kafka(facts.role) || facts.signal != 0 || facts.exit_code != 1) {
        return std::nullopt;
    }
    for (const auto farewell : kFarewells) {
        const auto* entry = find_entry(facts, farewell);
        if (entry == nullptr) {
            continue;
        }
        const auto cause = why(facts);
        return ExitVerdict{
            .after = AfterExit::restart,
            .finding = {
                .code = std::string(kCode),
                .reason = fmt::format("{}{}{}", entry->message,
                                      cause.empty() ? "" : "; first error: ", cause),
                .next_step = "check the disk (dmesg, mount, smartctl), and repair or replace it"}};
    }
    return std::nullopt;
}

}  // namespace
}  // namespace all_log_dirs_failed

const Condition kAllLogDirsFailed{.after_exit = all_log_dirs_failed::after_exit};

}  // namespace ballast::agent
