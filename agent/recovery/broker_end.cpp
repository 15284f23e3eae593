#include "agent/recovery/broker_end.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "agent/recovery/log_text.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {

const LogEntry* startup_failure(const ExitFacts& facts) {
    // ".", or " during startup." where the configuration was read without a complaint.
    constexpr std::string_view kGivesUp = "Exiting Kafka due to fatal exception";
    // In KRaft mode, a fault handler halts the JVM before that if the logs cannot be loaded, if the
    // controller cannot start, or if the shutdown of a half-started broker fails too.
    constexpr std::array<std::string_view, 3> kHalts{
        "Encountered fatal fault: Error starting LogManager",
        "Encountered fatal fault: caught exception", "Fatal error during broker startup"};
    if (!runs_kafka(facts.role) || facts.signal != 0 || facts.exit_code != 1) {
        return nullptr;
    }
    if (const auto* entry = find_entry(facts, kGivesUp)) {
        return entry;
    }
    const auto first = std::ranges::find_if(facts.recent, [&](const LogEntry& entry) {
        return std::ranges::any_of(kHalts, [&](auto text) { return entry.message.contains(text); });
    });
    return first == facts.recent.end() ? nullptr : &*first;
}

const LogEntry* startup_failure_saying(const ExitFacts& facts, std::string_view text) {
    const auto* entry = startup_failure(facts);
    return entry != nullptr && says(*entry, text) ? entry : nullptr;
}

std::optional<ExitVerdict> restart_if_refused(const ExitFacts& facts, std::string_view code,
                                              std::initializer_list<std::string_view> refusals) {
    for (const auto refusal : refusals) {
        if (const auto* entry = startup_failure_saying(facts, refusal)) {
            return ExitVerdict{
                .after = AfterExit::restart,
                .finding = {.code = std::string(code), .reason = sentence_with(*entry, refusal)}};
        }
    }
    return std::nullopt;
}

const LogEntry* reason_of_end(const ExitFacts& facts, std::string_view text) {
    if (const auto* entry = startup_failure_saying(facts, text)) {
        return entry;
    }
    const bool exited = runs_kafka(facts.role) && facts.signal == 0 && facts.exit_code == 1;
    const auto fatal = std::ranges::find_if(facts.recent, [&](const LogEntry& each) {
        return each.logger.ends_with("ProcessTerminatingFaultHandler") && says(each, text);
    });
    if (exited && fatal != facts.recent.end()) {
        return &*fatal;
    }
    // A start that failed for something else may have failed for what a log dir said before.
    const bool gave_up = startup_failure(facts) != nullptr ||
                         (exited && find_entry(facts, "Shutdown broker because ") != nullptr);
    const auto entry = std::ranges::find_if(facts.recent, [&](const LogEntry& each) {
        return each.logger.ends_with("LogDirFailureChannel") && says(each, text);
    });
    return gave_up && entry != facts.recent.end() ? &*entry : nullptr;
}

}  // namespace ballast::agent
