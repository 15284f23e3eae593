#include "common/base/properties.hpp"

#include <fmt/format.h>

#include <charconv>
#include <cstdint>
#include <optional>

#include "common/base/utf8.hpp"

namespace ballast {
namespace {

std::string escape(std::string_view text, bool is_key) {
    std::string out;
    bool leading = true;
    for (const char16_t point : to_utf16(text)) {
        switch (point) {
            case '\n':
                out += "\\n";
                break;
            case '\r':
                out += "\\r";
                break;
            case '\t':
                out += "\\t";
                break;
            case '\f':
                out += "\\f";
                break;
            case '\\':
                out += "\\\\";
                break;
            case ' ':
                out += is_key || leading ? "\\ " : " ";
                break;
            case '=':
            case ':':
            case '#':
            case '!':
                out += is_key || leading ? "\\" : "";
                out += static_cast<char>(point);
                break;
            default:
                if (point >= 0x20 && point < 0x7F) {
                    out += static_cast<char>(point);
                } else {
                    out += fmt::format("\\u{:04X}", static_cast<unsigned>(point));
                }
        }
        leading = false;
    }
    return out;
}

bool is_blank(char c) {
    return c == ' ' || c == '\t' || c == '\f';
}

// Joins natural lines as Properties.LineReader does: a comment or a blank one gives nothing, an odd
// number of backslashes at the end continues on the next, whose leading blanks go. Comments are
// looked for until the line has its first character.
std::optional<std::string> take_logical_line(std::string_view& text) {
    std::string line;
    while (!text.empty()) {
        const auto end = text.find_first_of("\r\n");
        auto natural = text.substr(0, end);
        std::size_t skip = end == std::string_view::npos ? text.size() : end + 1;
        if (skip < text.size() && text[skip - 1] == '\r' && text[skip] == '\n') {
            ++skip;
        }
        text.remove_prefix(skip);
        while (!natural.empty() && is_blank(natural.front())) {
            natural.remove_prefix(1);
        }
        if (line.empty() && (natural.empty() || natural.front() == '#' || natural.front() == '!')) {
            continue;
        }
        const auto last = natural.find_last_not_of('\\');
        const std::size_t slashes =
            natural.size() - (last == std::string_view::npos ? 0 : last + 1);
        if (slashes % 2 == 0) {
            return line.append(natural);
        }
        line += natural.substr(0, natural.size() - 1);
        // Where the text ends after a backslash there is a line, if an empty one.
        if (text.empty()) {
            return line;
        }
    }
    return std::nullopt;
}

// Removes the escapes of the form \uXXXX at the front, and returns their code units.
std::u16string take_unicode_escapes(std::string_view& text) {
    std::u16string units;
    for (; text.size() >= 6 && text.starts_with("\\u"); text.remove_prefix(6)) {
        std::uint16_t unit = 0;
        if (std::from_chars(text.data() + 2, text.data() + 6, unit, 16).ptr != text.data() + 6) {
            break;
        }
        units += static_cast<char16_t>(unit);
    }
    return units;
}

std::string unescape(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        if (text.front() != '\\' || text.size() == 1) {
            out += text.front();
            text.remove_prefix(1);
            continue;
        }
        if (const auto units = take_unicode_escapes(text); !units.empty()) {
            out += from_utf16(units);
            continue;
        }
        constexpr std::string_view kLetters = "ntrf";
        constexpr std::string_view kMeanings = "\n\t\r\f";
        const auto at = kLetters.find(text[1]);
        out += at == std::string_view::npos ? text[1] : kMeanings[at];
        text.remove_prefix(2);
    }
    return out;
}

}  // namespace

std::string escape_key(std::string_view text) {
    return escape(text, true);
}
std::string escape_value(std::string_view text) {
    return escape(text, false);
}

std::string property_line(std::string_view key, std::string_view value) {
    return escape_key(key) + "=" + escape_value(value) + "\n";
}

std::string rendered_properties(const std::string& revision,
                                const std::map<std::string, std::string>& properties) {
    std::string out = fmt::format(
        "# Rendered by ballast-agent from revision {} of the cluster's document; edits are "
        "overwritten.\n",
        revision);
    for (const auto& [key, value] : properties) {
        out += property_line(key, value);
    }
    return out;
}

std::map<std::string, std::string> parse_properties(std::string_view text) {
    std::map<std::string, std::string> out;
    while (const auto line = take_logical_line(text)) {
        const std::string_view all(*line);
        std::size_t key_end = 0;
        while (key_end < all.size() && all[key_end] != '=' && all[key_end] != ':' &&
               !is_blank(all[key_end])) {
            key_end += all[key_end] == '\\' && key_end + 1 < all.size() ? 2 : 1;
        }
        std::size_t value = key_end;
        while (value < all.size() && is_blank(all[value])) {
            ++value;
        }
        if (value < all.size() && (all[value] == '=' || all[value] == ':')) {
            ++value;
        }
        while (value < all.size() && is_blank(all[value])) {
            ++value;
        }
        out[unescape(all.substr(0, key_end))] = unescape(all.substr(value));
    }
    return out;
}

}  // namespace ballast
