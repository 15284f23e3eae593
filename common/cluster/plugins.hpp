// The jars that the document's `kafka.plugins` brings to a broker.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace ballast {

// In the document's order: a jar itself, of a folder all jars by name.
// Errors: refused (PLUGINS_MISSING) where one cannot be read here, or a folder has none.
Result<std::vector<std::filesystem::path>> plugin_jars(const std::vector<std::string>& plugins);

}  // namespace ballast
