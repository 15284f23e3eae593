// A configuration file that is based on an older revision than the current one.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::cli {

// The changes from `base` to `current` that applying `wanted` would undo or overwrite. If there are
// none, `wanted` already has every change since its base, and nobody's work is lost.
std::vector<std::string> overwritten_changes(const document::Document& base,
                                             const document::Document& current,
                                             const document::Document& wanted);

}  // namespace ballast::cli
