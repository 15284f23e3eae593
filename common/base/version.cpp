#include "common/base/version.hpp"

namespace ballast {

std::string_view version() {
    return BALLAST_VERSION;
}

}  // namespace ballast
