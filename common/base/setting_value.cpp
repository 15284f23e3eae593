#include "common/base/setting_value.hpp"

#include <fmt/format.h>

#include <vector>

#include "common/base/parse_number.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"

namespace ballast {

std::string_view java_trim(std::string_view text) {
    const auto is_blank = [](char c) { return static_cast<unsigned char>(c) <= ' '; };
    while (!text.empty() && is_blank(text.front())) {
        text.remove_prefix(1);
    }
    while (!text.empty() && is_blank(text.back())) {
        text.remove_suffix(1);
    }
    return text;
}

std::string canonical_setting(std::string_view value) {
    value = java_trim(value);
    if (auto word = to_lower(value); word == "true" || word == "false") {
        return word;
    }
    const auto digits =
        value.starts_with('+') && !value.starts_with("+-") ? value.substr(1) : value;
    if (const auto whole = parse_integer(digits)) {
        return std::to_string(*whole);
    }
    // Only ratios are fractions. Kafka reads no duration or size from "1e3" or "-1.0".
    if (const auto ratio = parse_number<double>(digits); ratio && *ratio >= 0 && *ratio <= 1) {
        return fmt::format("{}", *ratio);
    }
    std::vector<std::string> items;
    for (const auto item : split(value, ',')) {
        items.emplace_back(java_trim(item));
    }
    return join(items, ",");
}

std::string in_kafka_units(std::string_view key, const std::string& value) {
    auto text = trim(value);
    if (text.empty() || is_digit(text.back())) {
        return value;
    }
    if (key.ends_with(".ms")) {
        const auto duration = parse_duration(text);
        return duration ? std::to_string(duration->count()) : value;
    }
    text.remove_suffix(text.ends_with('B') ? 1 : 0);
    const auto size = parse_size(text);
    return key.ends_with(".bytes") && size ? std::to_string(*size) : value;
}

}  // namespace ballast
