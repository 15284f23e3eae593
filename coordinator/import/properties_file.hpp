// Reads a file for `ballast config import`, and refuses one that is not a server's properties file.
// Java's parser would find keys and values in any text. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/import/broker_import.hpp"

namespace ballast {

// `text` has no byte order mark. Its settings must be UTF-8. Errors: invalid.
Result<ImportedProperties> read_server_properties(std::string_view text,
                                                  std::vector<std::string>& warnings);

}  // namespace ballast
