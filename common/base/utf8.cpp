#include "common/base/utf8.hpp"

#include <algorithm>
#include <cstddef>

namespace ballast {

namespace {

constexpr std::string_view kReplacementBytes = "\xEF\xBF\xBD";

struct Sequence {
    std::size_t size;  // bytes that belong together
    bool valid;
};

bool between(unsigned char byte, unsigned char low, unsigned char high) {
    return low <= byte && byte <= high;
}

// The sequence at the start of `text`, after Unicode's table of well-formed UTF-8 (table 3-7).
Sequence first_sequence(std::string_view text) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[i]); };
    const unsigned char lead = byte(0);
    if (lead < 0x80) {
        return {1, true};
    }
    if (!between(lead, 0xC2, 0xF4)) {
        return {1, false};
    }
    const std::size_t size = lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
    const unsigned char low = lead == 0xE0 ? 0xA0 : lead == 0xF0 ? 0x90 : 0x80;
    const unsigned char high = lead == 0xED ? 0x9F : lead == 0xF4 ? 0x8F : 0xBF;
    for (std::size_t i = 1; i < size; ++i) {
        if (i >= text.size() || !between(byte(i), i == 1 ? low : 0x80, i == 1 ? high : 0xBF)) {
            return {i, false};
        }
    }
    return {size, true};
}

bool begins_character(char byte) {
    return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U;
}

}  // namespace

bool is_valid_utf8(std::string_view text) {
    while (!text.empty()) {
        const Sequence sequence = first_sequence(text);
        if (!sequence.valid) {
            return false;
        }
        text.remove_prefix(sequence.size);
    }
    return true;
}

std::string valid_utf8(std::string_view text) {
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
        const Sequence sequence = first_sequence(text);
        out +=
            sequence.valid && text.front() != 0 ? text.substr(0, sequence.size) : kReplacementBytes;
        text.remove_prefix(sequence.size);
    }
    return out;
}

void append_utf8(std::string& out, char32_t point) {
    const auto byte = [&](char32_t value) { out += static_cast<char>(value); };
    const auto rest = [&](char32_t shift) { byte(0x80U | ((point >> shift) & 0x3FU)); };
    if (point < 0x80) {
        byte(point);
    } else if (point < 0x800) {
        byte(0xC0U | (point >> 6U));
        rest(0);
    } else if (point < 0x10000) {
        byte(0xE0U | (point >> 12U));
        rest(6);
        rest(0);
    } else {
        byte(0xF0U | (point >> 18U));
        rest(12);
        rest(6);
        rest(0);
    }
}

std::string_view utf8_prefix(std::string_view text, std::size_t size) {
    if (text.size() <= size) {
        return text;
    }
    while (size > 0 && !begins_character(text[size])) {
        --size;
    }
    return text.substr(0, size);
}

std::size_t utf8_length(std::string_view text) {
    return static_cast<std::size_t>(std::ranges::count_if(text, begins_character));
}

}  // namespace ballast
