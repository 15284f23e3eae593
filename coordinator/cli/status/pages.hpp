// The coordinator's answers for people. Pure: the JSON of its API in, text out. What is missing in
// an answer (another version's) is left out.
#pragma once

#include <json/value.h>

#include <string>

#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::cli {

std::string health_page(const Json::Value& health, const Terminal& terminal);
std::string top_page(const Json::Value& nodes, const Terminal& terminal);
std::string may_stop_page(const Json::Value& answer, const Terminal& terminal);
std::string plan_page(const api::Plan& plan, const Terminal& terminal);

// A member of an answer, fit for a terminal; empty where it is no text.
std::string text_member(const Json::Value& value, const char* name);
Colour severity_colour(const std::string& severity);

// These two are empty unless the answer is about a cluster without agents.
std::string not_checked_lines(const Json::Value& answer);
std::string features_line(const Json::Value& answer);

}  // namespace ballast::cli
