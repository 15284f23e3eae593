// A configuration file that is based on an older revision than the current one.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::coordinator {

// `history` has every revision from the base of `wanted` to the current one, oldest first, and is
// not empty. Returns the latest change to each key that applying `wanted` would undo or overwrite.
// A key that was changed and then rolled back counts. If there are none, nobody's work is lost.
std::vector<std::string> overwritten_changes(const std::vector<document::Document>& history,
                                             const document::Document& wanted);

}  // namespace ballast::coordinator
