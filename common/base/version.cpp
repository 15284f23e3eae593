#include "common/base/version.hpp"

#include "common/base/build_info.hpp"

namespace ballast {

std::string_view version() {
    return BALLAST_VERSION;
}

// Only the four programs link the real definition, so that a new commit does not relink the tests.
[[gnu::weak]] const char* build_commit() {
    return "unknown";
}

std::string version_and_commit() {
    return std::string(version()) + " (commit " + build_commit() + ")";
}

}  // namespace ballast
