// Text of unknown origin, made safe for JSON and terminals' tools.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace ballast {

constexpr std::string_view kReplacementCharacter = "\uFFFD";

// Removes the first character of a text that is not empty. If the text does not begin with one, it
// removes one byte and returns nothing.
std::optional<char32_t> take_code_point(std::string_view& text);
// After Unicode 15, table 3-7: the shortest form only, no surrogates, at most U+10FFFF.
bool is_valid_utf8(std::string_view text);
// Each byte that belongs to no character becomes U+FFFD, and so does NUL.
std::string valid_utf8(std::string_view text);
// `point` is at most U+10FFFF. A surrogate gets three bytes, as in Java's modified UTF-8.
void append_utf8(std::string& out, char32_t point);
// In both directions, each unit that belongs to no character becomes U+FFFD.
std::u16string to_utf16(std::string_view text);
std::string from_utf16(std::u16string_view text);
std::string from_latin1(std::string_view text);
// At most `size` bytes, cut between characters. `text` is valid UTF-8.
std::string_view utf8_prefix(std::string_view text, std::size_t size);
// Characters, as JSON Schema's maxLength counts them. `text` is valid UTF-8.
std::size_t utf8_length(std::string_view text);

}  // namespace ballast
