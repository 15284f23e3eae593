#include "common/base/clock.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ctime>

#include "common/base/text.hpp"

namespace ballast {

SteadyTime SystemClock::steady() const {
    return std::chrono::steady_clock::now();
}
WallTime SystemClock::wall() const {
    return std::chrono::system_clock::now();
}

std::string format_utc(WallTime time, const char* pattern) {
    const std::time_t seconds =
        std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
    std::tm parts{};
    ::gmtime_r(&seconds, &parts);
    std::array<char, 64> text{};
    return {text.data(), std::strftime(text.data(), text.size(), pattern, &parts)};
}

std::string to_rfc3339(WallTime time, bool millis) {
    const auto fraction = std::chrono::floor<std::chrono::milliseconds>(time) -
                          std::chrono::floor<std::chrono::seconds>(time);
    return format_utc(time, "%FT%T") + (millis ? fmt::format(".{:03}Z", fraction.count()) : "Z");
}

Result<WallTime> parse_rfc3339(std::string_view text) {
    constexpr std::size_t kDate = std::string_view("2026-01-31").size();
    constexpr std::size_t kHead = std::string_view("2026-01-31T09:00:00").size();
    auto plain = to_upper(text);
    if (plain.size() > kDate && plain[kDate] == ' ') {
        plain[kDate] = 'T';
    }
    // strptime() knows no fraction of a second.
    std::string nanoseconds;
    if (plain.size() > kHead + 1 && (plain[kHead] == '.' || plain[kHead] == ',')) {
        nanoseconds = plain.substr(kHead + 1, 9);
        nanoseconds.erase(std::ranges::find_if_not(nanoseconds, is_digit), nanoseconds.end());
        plain.erase(kHead, nanoseconds.empty() ? 0 : nanoseconds.size() + 1);
    }
    nanoseconds.resize(9, '0');
    std::tm parts{};
    // Nanoseconds in 64 bits last from September 1677 to April 2262.
    if (::strptime(plain.c_str(), "%FT%T%z", &parts) == plain.data() + plain.size() &&
        parts.tm_year + 1900 >= 1678 && parts.tm_year + 1900 <= 2261) {
        const std::chrono::seconds offset{parts.tm_gmtoff};
        const auto local = std::chrono::system_clock::from_time_t(::timegm(&parts));
        // strptime() also takes February 30 and fields of one digit, which come back otherwise.
        if (plain.starts_with(format_utc(local, "%FT%T")) &&
            std::chrono::abs(offset) < std::chrono::days{1}) {
            return local - offset +
                   std::chrono::nanoseconds{parse_integer(nanoseconds).value_or(0)};
        }
    }
    return fail(
        ErrorKind::invalid,
        fmt::format("'{}' is not a time like 2026-01-31T09:00:00Z or 2026-01-31T10:00:00+01:00",
                    text));
}

}  // namespace ballast
