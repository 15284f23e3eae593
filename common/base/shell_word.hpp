// Quotes an argument of a command that a message suggests.
#pragma once

#include <string>

#include "common/base/alphanumeric.hpp"

namespace ballast {

inline std::string shell_word(const std::string& word) {
    const bool plain = !word.empty() && is_alphanumeric_or(word, "-_=./:,+@%");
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
