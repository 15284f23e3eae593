#include "common/base/clock.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ctime>
#include <optional>

#include "common/base/text.hpp"

namespace ballast {
namespace {

// Reads Z or +HH:MM as in RFC 3339, and +HHMM or +HH as in ISO 8601.
std::optional<std::chrono::minutes> parse_utc_offset(std::string_view zone) {
    if (zone == "Z" || zone == "z") {
        return std::chrono::minutes{0};
    }
    std::string digits(zone.substr(1));
    if (digits.size() == 5 && digits[2] == ':') {
        digits.erase(2, 1);
    } else if (digits.size() == 2) {
        digits += "00";
    }
    if ((zone[0] != '+' && zone[0] != '-') || digits.size() != 4 ||
        !std::ranges::all_of(digits, is_digit)) {
        return std::nullopt;
    }
    const auto number = parse_integer(digits).value_or(0);
    if (number / 100 > 23 || number % 100 > 59) {
        return std::nullopt;
    }
    return std::chrono::minutes{(number / 100 * 60 + number % 100) * (zone[0] == '-' ? -1 : 1)};
}

}  // namespace

SteadyTime SystemClock::steady() const {
    return std::chrono::steady_clock::now();
}
WallTime SystemClock::wall() const {
    return std::chrono::system_clock::now();
}

std::string to_rfc3339(WallTime time, bool millis) {
    using std::chrono::floor;
    const auto day = floor<std::chrono::days>(time);
    const std::chrono::year_month_day date{day};
    const std::chrono::hh_mm_ss clock{floor<std::chrono::milliseconds>(time - day)};
    const auto head =
        fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}", static_cast<int>(date.year()),
                    static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                    clock.hours().count(), clock.minutes().count(), clock.seconds().count());
    return millis ? fmt::format("{}.{:03}Z", head, clock.subseconds().count()) : head + "Z";
}

Result<WallTime> parse_rfc3339(std::string_view text) {
    const auto bad = [&] {
        return fail(
            ErrorKind::invalid,
            fmt::format("'{}' is not a time like 2026-01-31T09:00:00Z or 2026-01-31T10:00:00+01:00",
                        text));
    };
    constexpr std::string_view kPattern = "dddd-dd-ddTdd:dd:dd";
    const auto zone = text.find_first_of("Zz+-", kPattern.size());
    const auto offset = zone == text.npos ? std::nullopt : parse_utc_offset(text.substr(zone));
    if (!offset) {
        return bad();
    }
    for (std::size_t i = 0; i < kPattern.size(); ++i) {
        const bool fits = kPattern[i] == 'd'   ? is_digit(text[i])
                          : kPattern[i] == 'T' ? std::string_view("Tt ").contains(text[i])
                                               : text[i] == kPattern[i];
        if (!fits) {
            return bad();
        }
    }
    const auto number = [&](std::size_t at, std::size_t length) {
        int value = 0;
        for (const char c : text.substr(at, length)) {
            value = value * 10 + (c - '0');
        }
        return value;
    };
    const std::chrono::year_month_day date{std::chrono::year{number(0, 4)},
                                           std::chrono::month{static_cast<unsigned>(number(5, 2))},
                                           std::chrono::day{static_cast<unsigned>(number(8, 2))}};
    // What nanoseconds in 64 bits surely hold: from September 1677 to April 2262.
    const bool in_range = number(0, 4) >= 1678 && number(0, 4) <= 2261;
    if (!date.ok() || !in_range || number(11, 2) > 23 || number(14, 2) > 59 || number(17, 2) > 59) {
        return bad();
    }
    std::chrono::nanoseconds fraction{0};
    const auto rest = text.substr(kPattern.size(), zone - kPattern.size());
    if (!rest.empty()) {
        if ((rest.front() != '.' && rest.front() != ',') || rest.size() < 2 || rest.size() > 10) {
            return bad();
        }
        std::int64_t scale = 100'000'000;
        for (const char c : rest.substr(1)) {
            if (!is_digit(c)) {
                return bad();
            }
            fraction += std::chrono::nanoseconds{(c - '0') * scale};
            scale /= 10;
        }
    }
    return std::chrono::sys_days{date} + std::chrono::hours{number(11, 2)} +
           std::chrono::minutes{number(14, 2)} + std::chrono::seconds{number(17, 2)} +
           std::chrono::duration_cast<WallTime::duration>(fraction) - *offset;
}

}  // namespace ballast
