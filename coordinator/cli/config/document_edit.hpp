// Keys of a document, changed without a file: `--set kafka.config.num.io.threads=16`.
#pragma once

#include <span>
#include <string>

#include "common/base/result.hpp"
#include "common/document/document.hpp"

namespace ballast::cli {

// An empty value: the key's default again. Its warnings are of these keys
// alone, but for a new version, which may know other keys. Errors: invalid.
Result<document::Reading> with_values(const document::Document& document,
                                      std::span<const std::string> assignments);

}  // namespace ballast::cli
