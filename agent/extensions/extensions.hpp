// Ballast's two Java classes for Kafka, which the agent carries inside its binary.
#pragma once

#include <filesystem>

#include "common/result.hpp"

namespace ballast::agent {

// Writes them below `folder`, which is then an entry of the class path. Errors: io.
Result<void> write_extensions(const std::filesystem::path& folder);

}  // namespace ballast::agent
