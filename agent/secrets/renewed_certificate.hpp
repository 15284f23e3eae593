// Replaces the node's own certificate with a renewed one for the same key.
#pragma once

#include <string>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/tls/context.hpp"

namespace ballast::agent {

// Returns whether the file has changed. Errors: io; refused if it is for another key, is not valid
// at `now`, or is of a CA that the node does not trust. The previous one then stays.
Result<bool> take_renewed_certificate(const tls::Files& own, const std::string& certificate,
                                      WallTime now);

}  // namespace ballast::agent
