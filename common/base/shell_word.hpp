// Quotes an argument of a command that a message suggests.
#pragma once

#include <algorithm>
#include <string>

#include "common/base/text.hpp"

namespace ballast {

inline std::string shell_word(const std::string& word) {
    const bool plain = !word.empty() && std::ranges::all_of(word, [](char c) {
        return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
               std::string_view("-_=./:,+@%").contains(c);
    });
    if (plain) {
        return word;
    }
    std::string out = "'";
    for (const char c : word) {
        out += c == '\'' ? std::string("'\\''") : std::string{c};
    }
    return out + "'";
}

}  // namespace ballast
