#include "coordinator/platform/kubernetes/time_window.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "common/base/text.hpp"

namespace ballast::coordinator {
namespace {

using std::chrono::minutes;

constexpr std::array<std::string_view, 7> kDays{"sun", "mon", "tue", "wed", "thu", "fri", "sat"};

std::optional<std::size_t> day_of(std::string_view name) {
    const auto* const day = std::ranges::find(kDays, to_lower(trim(name)));
    return day == kDays.end() ? std::nullopt
                              : std::optional(static_cast<std::size_t>(day - kDays.begin()));
}

// "02:00"; "24:00" is the end of the day.
std::optional<minutes> time_of(std::string_view text) {
    const auto parts = split(trim(text), ':');
    const auto hour = parts.size() == 2 ? parse_integer(parts[0]) : std::nullopt;
    const auto minute = parts.size() == 2 ? parse_integer(parts[1]) : std::nullopt;
    if (!hour || !minute || *hour < 0 || *minute < 0 || *minute > 59 ||
        *hour * 60 + *minute > 24 * 60) {
        return std::nullopt;
    }
    return minutes{*hour * 60 + *minute};
}

// "Mon-Fri,Sun"
bool take_days(std::string_view text, std::array<bool, 7>& days) {
    for (const auto part : split(text, ',')) {
        const auto dash = part.find('-');
        const auto first = day_of(part.substr(0, dash));
        const auto last = dash == std::string_view::npos ? first : day_of(part.substr(dash + 1));
        if (!first || !last) {
            return false;
        }
        for (auto day = *first;; day = (day + 1) % days.size()) {
            days.at(day) = true;
            if (day == *last) {
                break;
            }
        }
    }
    return true;
}

}  // namespace

Result<TimeWindow> TimeWindow::parse(std::string_view text) {
    TimeWindow window;
    window.text_ = trim(text);
    const std::string_view all = window.text_;
    const auto blank = all.rfind(' ');
    const auto times = split(all.substr(blank == std::string_view::npos ? 0 : blank + 1), '-');
    const auto begins = times.size() == 2 ? time_of(times[0]) : std::nullopt;
    const auto ends = times.size() == 2 ? time_of(times[1]) : std::nullopt;
    const bool has_days = blank != std::string_view::npos;
    window.days_.fill(!has_days);
    if (!begins || !ends || *begins == *ends ||
        (has_days && !take_days(all.substr(0, blank), window.days_))) {
        return fail(
            ErrorKind::invalid,
            fmt::format("'{}' is not a valid maintenance window; use a UTC time range such as "
                        "\"Sat 02:00-05:00\", \"Mon-Fri 22:00-04:00\" or \"02:00-05:00\"",
                        text));
    }
    window.begins_ = *begins;
    window.ends_ = *ends;
    return window;
}

bool TimeWindow::is_open(WallTime now) const {
    const auto day = std::chrono::floor<std::chrono::days>(now);
    const auto today = std::chrono::weekday(day).c_encoding();
    const auto yesterday = (today + 6) % 7;
    const auto time = now - day;
    if (begins_ < ends_) {
        return days_.at(today) && time >= begins_ && time < ends_;
    }
    return (days_.at(today) && time >= begins_) || (days_.at(yesterday) && time < ends_);
}

}  // namespace ballast::coordinator
