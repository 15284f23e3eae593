#include "common/base/marked_text.hpp"

#include <cstdint>

#include "common/base/utf8.hpp"

namespace ballast {
namespace {

// Half a pair and half a unit become U+FFFD.
std::string from_utf16(std::string_view text, bool little) {
    constexpr char32_t kReplacement = 0xFFFD;
    const auto unit = [&](std::size_t i) {
        const auto first = static_cast<unsigned char>(text[i]);
        const auto second = static_cast<unsigned char>(text[i + 1]);
        return little ? char32_t{first} | char32_t{second} << 8U
                      : char32_t{first} << 8U | char32_t{second};
    };
    std::string out;
    std::size_t i = 0;
    for (; i + 1 < text.size(); i += 2) {
        const auto high = unit(i);
        if (high < 0xD800 || high > 0xDFFF) {
            append_utf8(out, high);
            continue;
        }
        const auto low = high < 0xDC00 && i + 3 < text.size() ? unit(i + 2) : 0;
        if (low >= 0xDC00 && low <= 0xDFFF) {
            append_utf8(out, 0x10000 + ((high - 0xD800) << 10U) + (low - 0xDC00));
            i += 2;
        } else {
            append_utf8(out, kReplacement);
        }
    }
    if (i < text.size()) {
        append_utf8(out, kReplacement);
    }
    return out;
}

}  // namespace

std::string without_mark(std::string_view text) {
    if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF")) {
        return from_utf16(text.substr(2), text.front() == '\xFF');
    }
    return std::string(text.starts_with("\xEF\xBB\xBF") ? text.substr(3) : text);
}

}  // namespace ballast
