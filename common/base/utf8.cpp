#include "common/base/utf8.hpp"

#include <boost/nowide/utf/utf.hpp>

#include <algorithm>
#include <cstddef>
#include <iterator>

namespace ballast {

namespace {

namespace utf = boost::nowide::utf;

// Boost's decoder also consumes the unit that ends a broken sequence, which may be a quote or a
// line feed. That is why its convert_string() is not used.
template <class Unit>
std::optional<char32_t> take_encoded(std::basic_string_view<Unit>& text) {
    const auto* next = text.data();
    const auto point = utf::utf_traits<Unit>::decode(next, text.data() + text.size());
    const bool is_valid = point != utf::illegal && point != utf::incomplete;
    text.remove_prefix(is_valid ? static_cast<std::size_t>(next - text.data()) : 1);
    return is_valid ? std::optional<char32_t>(point) : std::nullopt;
}

template <class To, class From>
std::basic_string<To> transcode(std::basic_string_view<From> text) {
    std::basic_string<To> out;
    while (!text.empty()) {
        utf::utf_traits<To>::encode(take_encoded(text).value_or(U'\uFFFD'),
                                    std::back_inserter(out));
    }
    return out;
}

bool begins_character(char byte) {
    return utf::utf_traits<char>::is_lead(byte);
}

}  // namespace

std::optional<char32_t> take_code_point(std::string_view& text) {
    return take_encoded(text);
}

bool is_valid_utf8(std::string_view text) {
    const auto is_ascii = [](char byte) { return static_cast<unsigned char>(byte) < 0x80; };
    while (true) {
        text = {std::ranges::find_if_not(text, is_ascii), text.end()};
        if (text.empty()) {
            return true;
        }
        if (!take_encoded(text)) {
            return false;
        }
    }
}

std::string valid_utf8(std::string_view text) {
    std::string out(text);
    std::ranges::replace(out, '\0', '\xFF');
    return is_valid_utf8(out) ? out : transcode<char, char>(out);
}

void append_utf8(std::string& out, char32_t point) {
    utf::utf_traits<char>::encode(point, std::back_inserter(out));
}

std::u16string to_utf16(std::string_view text) {
    return transcode<char16_t>(text);
}

std::string from_utf16(std::u16string_view text) {
    return transcode<char>(text);
}

std::string from_latin1(std::string_view text) {
    std::string out;
    for (const char byte : text) {
        append_utf8(out, static_cast<unsigned char>(byte));
    }
    return out;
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
