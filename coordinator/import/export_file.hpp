// Reads what `ballast export` has printed, as JSON or as YAML.
#pragma once

#include <json/value.h>

#include <string_view>

#include "common/base/result.hpp"

namespace ballast {

// Errors: invalid.
Result<Json::Value> parse_export(std::string_view text);

}  // namespace ballast
