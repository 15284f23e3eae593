// Condition: the JVM ended by itself, and no other condition knows why.
//
// Detects: exit 1, with its last error quoted; exit 0.
// Safe action: starts it again, within the budget.
// Refuses: to guess, and to try for ever: CRASH_LOOP.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "agent/recovery/log_text.hpp"

namespace ballast::agent {
namespace ended_by_itself {
namespace {

constexpr std::string_view kCode = "FAILED";

// A KRaft node exits when it cannot write its metadata log, even if its other directories work.
bool has_storage_fault(const ExitFacts& facts) {
    return reason_of_end(facts, "KafkaStorageException") != nullptr ||
           find_entry(facts, "Shutdown broker because the metadata log dir ") != nullptr;
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    if (facts.signal != 0 || facts.exit_code < 0 || facts.exit_code > 1) {
        return std::nullopt;
    }
    if (facts.exit_code == 0) {
        return ExitVerdict{
            .after = AfterExit::restart,
            .finding = {
                .code = facts.asked ? "STOPPED" : "ENDED_UNASKED",
                .reason = facts.asked
                              ? "the JVM shut down cleanly"
                              : "the JVM exited with code 0 although no stop was requested"}};
    }
    const auto* failure = startup_failure(facts);
    const auto* entry = failure == nullptr ? last_complaint(facts) : failure;
    return ExitVerdict{
        .after = AfterExit::restart,
        .finding = {
            .code = std::string(kCode),
            .reason = entry == nullptr ? "the JVM logged no error" : complaint_of(*entry),
            .next_step = fmt::format(
                "{}ballast logs {} --level ERROR",
                has_storage_fault(facts) ? "check the disk (dmesg, mount, smartctl), and run " : "",
                facts.node)}};
}

}  // namespace
}  // namespace ended_by_itself

const Condition kEndedByItself{.after_exit = ended_by_itself::after_exit};

}  // namespace ballast::agent
