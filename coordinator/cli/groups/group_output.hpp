// Consumer groups for people and for programs.
#pragma once

#include <json/value.h>

#include <string>

#include "common/base/result.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// The answer to GET /v1/groups.
Result<std::string> render_groups(const Json::Value& list, OutputFormat format,
                                  const Terminal& terminal);

// The answer to GET /v1/group. The table has a row for each partition, and with `idle_members` one
// for each member that has no partitions.
Result<std::string> render_group(const Json::Value& group, bool idle_members, OutputFormat format,
                                 const Terminal& terminal);

}  // namespace ballast::cli
