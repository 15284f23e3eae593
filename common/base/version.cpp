#include "common/base/version.hpp"

#include <cstdint>
#include <vector>

#include "common/base/build_info.hpp"
#include "common/base/text.hpp"

namespace ballast {

std::string_view version() {
    return BALLAST_VERSION;
}

bool is_newer_version(std::string_view one, std::string_view other) {
    const auto numbers = [](std::string_view text) {
        std::vector<std::int64_t> parts;
        for (const auto part : split(text, '.')) {
            parts.push_back(parse_integer(part).value_or(0));
        }
        return parts;
    };
    return numbers(one) > numbers(other);
}

// Only the four programs link the real definition, so that a new commit does not relink the tests.
[[gnu::weak]] const char* build_commit() {
    return "unknown";
}

std::string version_and_commit() {
    return std::string(version()) + " (commit " + build_commit() + ")";
}

}  // namespace ballast
