// What a person should know before another version of Kafka runs. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::coordinator {

inline constexpr const char* kFaultyRelease = "4.2.0";
inline constexpr const char* kFaultyReleaseReason =
    "transactional producers fail while Kafka 4.2.0 runs alongside another version (KAFKA-20322); "
    "use 4.2.1 or later";
// A sentence each; none where the major version stays.
std::vector<std::string> upgrade_notes(const document::Document& from,
                                       const document::Document& to);

}  // namespace ballast::coordinator
