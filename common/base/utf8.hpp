// Text of unknown origin, made safe for JSON and terminals' tools.
#pragma once

#include <string>
#include <string_view>

namespace ballast {

// After Unicode 15, table 3-7: the shortest form only, no surrogates, at most U+10FFFF.
bool is_valid_utf8(std::string_view text);
// Each maximal invalid sequence becomes one U+FFFD (Unicode 15, section 3.9, table 3-8); NUL, too.
std::string valid_utf8(std::string_view text);
// `point` is at most U+10FFFF and no surrogate.
void append_utf8(std::string& out, char32_t point);
// At most `size` bytes, cut between characters. `text` is valid UTF-8.
std::string_view utf8_prefix(std::string_view text, std::size_t size);
// Characters, as JSON Schema's maxLength counts them. `text` is valid UTF-8.
std::size_t utf8_length(std::string_view text);

}  // namespace ballast
