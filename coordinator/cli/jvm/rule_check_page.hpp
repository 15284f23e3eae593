// What an agent found about a rule file, for people. Pure.
#pragma once

#include <json/forwards.h>

#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// `list`: "problems" or "warnings" of the answer of POST /v1/metrics/check, for this file.
std::vector<document::Problem> file_problems(const Json::Value& list, const std::string& file);

// Of a file without errors: what it exports, what each of its rules did, and in one line all of it.
std::string rule_check_page(const Json::Value& answer, const std::string& file,
                            const std::string& node, const Terminal& terminal);

}  // namespace ballast::cli
