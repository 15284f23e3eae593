#include "common/base/marked_text.hpp"

#include <bit>
#include <cstring>

#include "common/base/utf8.hpp"

namespace ballast {

std::string without_mark(std::string_view text) {
    if (!text.starts_with("\xFF\xFE") && !text.starts_with("\xFE\xFF")) {
        return std::string(text.starts_with("\xEF\xBB\xBF") ? text.substr(3) : text);
    }
    std::u16string units(text.size() / 2, u'\0');
    std::memcpy(units.data(), text.data(), units.size() * 2);
    if (units.front() != u'\uFEFF') {
        for (auto& unit : units) {
            unit = std::byteswap(unit);
        }
    }
    return from_utf16(units.substr(1)).append(text.size() % 2 == 0 ? "" : kReplacementCharacter);
}

}  // namespace ballast
