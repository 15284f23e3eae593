// The answer of a command as JSON or YAML. Members are sorted by name, and each text ends with a
// line feed.
#pragma once

#include <json/value.h>

#include <string>

#include "coordinator/cli/output/output_format.hpp"

namespace ballast::cli {

// Indented JSON, unless the format is YAML.
std::string structured_text(const Json::Value& answer, OutputFormat format);

std::string json_line(const Json::Value& answer);

// One of several that follow each other: a JSON line, or a YAML document with its "---".
std::string stream_item(const Json::Value& answer, OutputFormat format);

}  // namespace ballast::cli
