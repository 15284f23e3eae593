#include "common/base/version.hpp"

#include <cstdint>
#include <vector>

#include "common/base/build_info.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"

namespace ballast {

std::string_view version() {
    return BALLAST_VERSION;
}

std::vector<std::int64_t> version_numbers(std::string_view version) {
    return to_vector(split(version, '.'),
                     [&](const auto part) { return parse_integer(part).value_or(0); });
}

bool is_newer_version(std::string_view one, std::string_view other) {
    return version_numbers(one) > version_numbers(other);
}

// Only the four programs link the real definition, so that a new commit does not relink the tests.
[[gnu::weak]] const char* build_commit() {
    return "unknown";
}

std::string version_and_commit() {
    return std::string(version()) + " (commit " + build_commit() + ")";
}

}  // namespace ballast
