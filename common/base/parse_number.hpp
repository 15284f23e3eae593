// Numbers of any type and base from text.
#pragma once

#include <charconv>
#include <optional>
#include <string_view>

namespace ballast {

// The whole text must be a number that fits the type. `form` is the base or the format, as for
// std::from_chars.
template <class Number>
std::optional<Number> parse_number(std::string_view text, auto... form) {
    Number value{};
    const auto [end, error] = std::from_chars(text.begin(), text.end(), value, form...);
    return error == std::errc{} && end == text.end() ? std::optional(value) : std::nullopt;
}

}  // namespace ballast
