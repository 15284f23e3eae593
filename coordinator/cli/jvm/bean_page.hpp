// MBeans of several nodes, for people. Pure.
#pragma once

#include <json/forwards.h>

#include <string>

#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// `beans`: those of the agents' GET /v1/jmx, each with its "node". Composite data and tables are
// shown by path: "HeapMemoryUsage.used".
std::string bean_page(const Json::Value& beans, const Terminal& terminal);
// The same where attributes were asked for by name: a row for each value, to compare them.
std::string value_page(const Json::Value& beans, const Terminal& terminal);

}  // namespace ballast::cli
