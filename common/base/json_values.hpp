#pragma once

#include <cstddef>
#include <string_view>

namespace ballast {

// Counts without parsing, so that a text can be refused before it takes memory. An empty array or
// object counts twice.
bool has_more_json_values(std::string_view text, std::size_t most);

}  // namespace ballast
