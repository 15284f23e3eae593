#include "agent/logs/refusal_limit.hpp"

#include <fmt/format.h>

#include <chrono>
#include <string>
#include <string_view>
#include <utility>

namespace ballast::agent {
namespace {

// As agent/extensions/ClientPrincipalBuilder.java throws it.
constexpr std::string_view kRefusalException =
    "org.apache.kafka.common.errors.AuthenticationException: ";
constexpr std::string_view kRefusalWords = "Ballast has revoked these credentials of ";

// The parser counts the exception as a line of the message or as the stack trace.
std::string_view refusal_in(const LogEntry& entry) {
    const auto message = std::string_view(entry.message);
    const auto last = entry.stack.empty() ? message.substr(message.rfind('\n') + 1)
                                          : std::string_view(entry.stack);
    const auto words = last.starts_with(kRefusalException) ? last.substr(kRefusalException.size())
                                                           : std::string_view();
    return words.starts_with(kRefusalWords) ? words : std::string_view();
}

}  // namespace

bool is_refusal_of_revoked_user(const LogEntry& entry) {
    return entry.level == LogLevel::error && !refusal_in(entry).empty();
}

std::optional<LogEntry> RefusalLimit::shorten(const LogEntry& entry, SteadyTime now) {
    if (logged_ && now - *logged_ < std::chrono::minutes{1}) {
        ++left_out_;
        return std::nullopt;
    }
    logged_ = now;
    auto message =
        fmt::format("{}: {}", entry.message.substr(0, entry.message.find('\n')), refusal_in(entry));
    if (left_out_ > 0) {
        message += fmt::format(" (similar entries left out: {})", std::exchange(left_out_, 0));
    }
    return LogEntry{.time = entry.time,
                    .level = LogLevel::info,
                    .logger = entry.logger,
                    .message = std::move(message)};
}

}  // namespace ballast::agent
