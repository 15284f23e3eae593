// What a broker says about an end that it chose itself.
#pragma once

#include <initializer_list>
#include <optional>
#include <string_view>

#include "agent/recovery/exit_facts.hpp"

namespace ballast::agent {

// The entry with which Kafka gives up before it serves, its exception in the stack; null: it did
// not end so, or is no broker.
const LogEntry* startup_failure(const ExitFacts& facts);

// The same, where the exception says `text`.
const LogEntry* startup_failure_saying(const ExitFacts& facts, std::string_view text);

// If the failure at the start says one of `refusals`, the node restarts, and the checks before that
// start judge the cause.
std::optional<ExitVerdict> restart_if_refused(const ExitFacts& facts, std::string_view code,
                                              std::initializer_list<std::string_view> refusals);

// The entry that says `text` of what ended a broker: its exception at the start, a fatal fault of
// KRaft, or the failure of a log dir after which none was left. Words of anything else in its log,
// a plug-in's, are no reason.
const LogEntry* reason_of_end(const ExitFacts& facts, std::string_view text);

}  // namespace ballast::agent
