// Ballast's own version.
#pragma once

#include <string_view>

namespace ballast {

std::string_view version();

// Compares versions such as 0.4.10 by their numbers.
bool is_newer_version(std::string_view one, std::string_view other);

}  // namespace ballast
