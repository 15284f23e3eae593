#include "common/web_config/rate_limit.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/parse_number.hpp"
#include "common/base/text.hpp"

namespace ballast::web {
namespace {

// The longer names first.
constexpr std::array<std::pair<std::string_view, double>, 8> kUnits{{{"ns", 1},
                                                                     {"us", 1e3},
                                                                     {"\u00b5s", 1e3},
                                                                     {"\u03bcs", 1e3},
                                                                     {"ms", 1e6},
                                                                     {"s", 1e9},
                                                                     {"m", 60e9},
                                                                     {"h", 3600e9}}};
constexpr double kMost = 9e18;  // of nanoseconds in 64 bits

}  // namespace

std::optional<std::chrono::nanoseconds> parse_go_duration(std::string_view text) {
    if (const auto bare = parse_integer(text)) {
        return std::chrono::nanoseconds(*bare);
    }
    const double sign = text.starts_with('-') ? -1 : 1;
    if (text.starts_with('-') || text.starts_with('+')) {
        text.remove_prefix(1);
    }
    double total = 0;
    do {
        const auto digits = text.substr(0, text.find_first_not_of("0123456789."));
        const auto number = parse_number<double>(digits, std::chars_format::fixed);
        text.remove_prefix(digits.size());
        const auto unit = std::ranges::find_if(
            kUnits, [&](const auto& one) { return text.starts_with(one.first); });
        if (!number || unit == kUnits.end()) {
            return std::nullopt;
        }
        total += *number * unit->second;
        text.remove_prefix(unit->first.size());
    } while (!text.empty() && total < kMost);
    if (total >= kMost) {
        return std::nullopt;
    }
    return std::chrono::nanoseconds(static_cast<std::int64_t>(sign * total));
}

bool TokenBucket::take(const RateLimit& limit, Time now) {
    if (limit.interval.count() <= 0) {
        return true;
    }
    const std::chrono::duration<double, std::nano> passed = now - since_;
    const double most = limit.burst;
    tokens_ = tokens_ ? std::min(most, *tokens_ + passed / limit.interval) : most;
    since_ = now;
    if (*tokens_ < 1) {
        return false;
    }
    *tokens_ -= 1;
    return true;
}

}  // namespace ballast::web
