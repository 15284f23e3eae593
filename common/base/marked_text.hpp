// Text files that begin with a byte-order mark, as Windows' programs save them.
#pragma once

#include <string>
#include <string_view>

namespace ballast {

// UTF-16 with its mark as UTF-8, UTF-8 without its mark; a text without one as it is.
std::string without_mark(std::string_view text);

}  // namespace ballast
