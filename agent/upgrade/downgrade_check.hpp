// Keeps a downgrade from ending revocations unasked. The older release has no such question, so the
// agent that it replaces must ask.
#pragma once

#include <filesystem>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast::agent {

// `program` is the next agent, `list` the node's list of revoked users, and `reason` that of the
// order. Blocks. Errors: refused, with the command that consents; io.
Result<void> check_downgrade(const std::filesystem::path& program,
                             const std::filesystem::path& list, std::string_view reason);

}  // namespace ballast::agent
