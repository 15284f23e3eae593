// What a person should know before another version of Kafka runs. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::coordinator {

// A sentence each; none where the major version stays.
std::vector<std::string> upgrade_notes(const document::Document& from,
                                       const document::Document& to);

}  // namespace ballast::coordinator
