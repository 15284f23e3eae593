// A check for names and other words that must need no quoting.
#pragma once

#include <algorithm>
#include <string_view>

#include "common/base/text.hpp"

namespace ballast {

// Whether every character is an ASCII letter, a digit or one of `others`. An empty text passes.
inline bool is_alphanumeric_or(std::string_view text, std::string_view others) {
    return std::ranges::all_of(text, [&](char c) {
        return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
               others.contains(c);
    });
}

}  // namespace ballast
