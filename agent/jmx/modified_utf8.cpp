#include "agent/jmx/modified_utf8.hpp"

#include "common/base/utf8.hpp"

namespace ballast::agent::jmx {
namespace {

constexpr std::string_view kModifiedNul = "\xC0\x80";

// Java's form differs from UTF-8 in NUL and in the surrogates, which are ED A0 80 to ED BF BF.
char16_t take_java_char(std::string_view& bytes) {
    if (bytes.starts_with(kModifiedNul)) {
        bytes.remove_prefix(kModifiedNul.size());
        return u'\0';
    }
    if (bytes.size() >= 3 && bytes[0] == '\xED' && (bytes[1] & 0xE0) == 0xA0 &&
        (bytes[2] & 0xC0) == 0x80) {
        const auto surrogate = 0xD000 | (bytes[1] & 0x3F) << 6 | (bytes[2] & 0x3F);
        bytes.remove_prefix(3);
        return static_cast<char16_t>(surrogate);
    }
    const auto point = take_code_point(bytes);
    return point && *point <= 0xFFFF ? static_cast<char16_t>(*point) : u'\uFFFD';
}

}  // namespace

std::string from_modified_utf8(std::string_view bytes) {
    if (is_valid_utf8(bytes)) {
        return std::string(bytes);
    }
    std::u16string units;
    while (!bytes.empty()) {
        units += take_java_char(bytes);
    }
    return from_utf16(units);
}

std::string to_modified_utf8(std::string_view text) {
    std::string out;
    for (const char16_t unit : to_utf16(text)) {
        if (unit == u'\0') {
            out += kModifiedNul;
        } else {
            append_utf8(out, unit);
        }
    }
    return out;
}

}  // namespace ballast::agent::jmx
