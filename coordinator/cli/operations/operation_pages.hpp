// Rolling operations on a terminal, from what the coordinator's API answers.
#pragma once

#include <json/value.h>

#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

std::string operation_list_page(const Json::Value& answer, const Terminal& terminal);
// Its state, its nodes, what it waits for.
std::string operation_page(const Json::Value& operation, const Terminal& terminal);
// The same with each step and its reason.
std::string operation_story(const Json::Value& operation, const Terminal& terminal);
// What was begun or steered, in a line.
std::string operation_line(const Json::Value& operation, const Terminal& terminal);

// What it waits for, a line for each.
std::string wait_lines(const Json::Value& waits, const Terminal& terminal);

// A line for each entry of its history that `known`, an earlier history, does not have. The times
// do not tell which are new, because the coordinator's clock may jump back.
std::vector<std::string> history_lines(const Json::Value& operation, const Json::Value& known);

// The progress of a reassignment for a log, where nothing can be redrawn.
class ProgressLog {
  public:
    // Empty if the operation moves no replicas, nothing has changed, or the last line is recent.
    std::string next_line(const Json::Value& operation, SteadyTime now);

  private:
    std::string printed_;
    std::optional<SteadyTime> printed_at_;
};

}  // namespace ballast::cli
