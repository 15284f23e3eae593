// Programs work with those of the previous release, and with nothing older.
#pragma once

#include <string_view>

#include "common/base/result.hpp"
#include "common/cluster/deployment.hpp"

namespace ballast {

inline constexpr std::string_view kPreviousRelease = "0.5.0";
inline constexpr const char* kVersionTooOld = "VERSION_TOO_OLD";

// `program` is, for example, "the agent of kafka-0", and `runs` is its version, which is empty if
// it is not known. Errors: refused (kVersionTooOld), with the way forward.
Result<void> check_version_floor(std::string_view program, std::string_view runs,
                                 Deployment deployment);

}  // namespace ballast
