#include "coordinator/plan/changes/revision_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

#include "common/base/marked_text.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

constexpr std::string_view kFirstWords = "# revision ";

}  // namespace

std::string revision_text(int number, std::string_view more, std::string_view text) {
    return number == 0 ? std::string(text)
                       : fmt::format("{}{}{}\n{}", kFirstWords, number, more, text);
}

int revision_named_in(std::string_view file) {
    const auto unmarked = without_mark(file);
    std::string_view text(unmarked);
    if (!text.starts_with(kFirstWords)) {
        return 0;
    }
    text.remove_prefix(kFirstWords.size());
    const auto* const end = std::ranges::find_if_not(text, is_digit);
    const auto number = parse_integer({text.begin(), end});
    return number && *number <= std::numeric_limits<int>::max() ? static_cast<int>(*number) : 0;
}

}  // namespace ballast
