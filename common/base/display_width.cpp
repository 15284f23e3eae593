#include "common/base/display_width.hpp"

#include <algorithm>
#include <clocale>
#include <cwchar>

#include "common/base/utf8.hpp"

namespace ballast {
namespace {

bool is_control_code(char32_t code) {
    return code < 0x20 || (code >= 0x7F && code < 0xA0);
}

// The widths are glibc's, whatever the user's locale is. What it does not know takes one column.
std::size_t take_columns(std::string_view& text) {
    const char32_t code = take_code_point(text).value_or(U'?');
    if (code < 0xA0) {
        return is_control_code(code) ? 0 : 1;
    }
    static auto* const kUtf8 = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
    auto* const previous = ::uselocale(kUtf8);
    const int columns = ::wcwidth(static_cast<wchar_t>(code));
    ::uselocale(previous);
    return columns < 0 ? 1 : static_cast<std::size_t>(columns);
}

// Bytes of a colour sequence at the start of `text`, or 0.
std::size_t colour_sequence(std::string_view text) {
    if (!text.starts_with("\x1b[")) {
        return 0;
    }
    const std::size_t end = text.find_first_not_of("0123456789;", 2);
    return end != std::string_view::npos && text[end] == 'm' ? end + 1 : 0;
}

}  // namespace

std::size_t display_width(std::string_view text) {
    std::size_t width = 0;
    while (!text.empty()) {
        if (const std::size_t skip = colour_sequence(text); skip > 0) {
            text.remove_prefix(skip);
            continue;
        }
        width += take_columns(text);
    }
    return width;
}

std::string fit_to_width(std::string_view text, std::size_t width) {
    if (display_width(text) <= width) {
        return std::string(text);
    }
    if (width == 0) {
        return {};
    }
    std::string out;
    std::size_t used = 0;
    bool coloured = false;
    while (!text.empty()) {
        if (const std::size_t skip = colour_sequence(text); skip > 0) {
            out.append(text.substr(0, skip));
            coloured = true;
            text.remove_prefix(skip);
            continue;
        }
        const auto before = text;
        used += take_columns(text);
        if (used > width - 1) {
            break;
        }
        out.append(before.substr(0, before.size() - text.size()));
    }
    out += "…";
    return coloured ? out + "\x1b[0m" : out;
}

std::string printable(std::string_view text, bool keep_tabs) {
    if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; })) {
        return std::string(text);
    }
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
        const char32_t code = take_code_point(text).value_or(U'\uFFFD');
        // Bidirectional overrides make a text read as another one.
        const bool bidi = (code >= 0x202A && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069);
        const bool keep = !bidi && (!is_control_code(code) || (keep_tabs && code == '\t'));
        append_utf8(out, keep ? code : U'\uFFFD');
    }
    return out;
}

}  // namespace ballast
