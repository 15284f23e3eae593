// Ballast's own version.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace ballast {

std::string_view version();

// 3.9.2 gives {3, 9, 2}. A part that is no number counts as 0.
std::vector<std::int64_t> version_numbers(std::string_view version);
// Compares versions such as 0.4.10 by their numbers.
bool is_newer_version(std::string_view one, std::string_view other);

}  // namespace ballast
