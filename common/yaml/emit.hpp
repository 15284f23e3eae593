// Writes a JSON value as YAML.
#pragma once

#include <json/forwards.h>

#include <string>

namespace ballast::yaml {

// Block style, with a line feed at the end. Every text that YAML 1.1 or 1.2 would read as something
// else is quoted.
std::string emit(const Json::Value& value);

}  // namespace ballast::yaml
