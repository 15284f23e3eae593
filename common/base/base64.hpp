// Base64 as RFC 4648 section 4 has it, with padding.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace ballast {

std::string to_base64(std::string_view bytes);
// Empty: it is none.
std::optional<std::string> from_base64(std::string_view text);

}  // namespace ballast
