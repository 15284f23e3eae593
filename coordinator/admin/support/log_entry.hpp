// One entry of a node's log or events, as the agent's API returns it.
#pragma once

#include <json/forwards.h>

#include <array>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast {

constexpr std::array<std::string_view, 6> kLogLevels{"TRACE", "DEBUG", "INFO",
                                                     "WARN",  "ERROR", "FATAL"};

struct LogLine {
    std::string ts;  // RFC 3339 in UTC with milliseconds: compares as text
    std::string level;
    std::string logger;
    std::string message;
    std::string stack;  // may be empty
    // Of an event; empty in a log.
    std::string kind;  // transition, action, refusal, command, warning, agent
    std::string state;
    std::string code;
    std::string by;
};

// One line of `application/x-ndjson`. Errors: invalid.
Result<LogLine> parse_log_line(std::string_view json);

// The same line with the secrets in its message and stack trace masked, and with a line feed.
// Empty if the line is not a JSON object.
std::string masked_log_line(std::string_view json);

// An event of this node, as the API and `ballast events` give it.
Json::Value event_to_json(const LogLine& line, std::string_view node);

}  // namespace ballast
