// Ballast's own version.
#pragma once

#include <string_view>

namespace ballast {

std::string_view version();

}  // namespace ballast
