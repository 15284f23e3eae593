// Rolling operations on a terminal, from what the coordinator's API answers.
#pragma once

#include <json/value.h>

#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::cli {

std::string operation_list_page(const api::Operations& answer, const Terminal& terminal);
// Its state, its nodes, what it waits for.
std::string operation_page(const api::Operation& operation, const Terminal& terminal);
// The same with each step and its reason.
std::string operation_story(const api::Operation& operation, const Terminal& terminal);
// What was begun or steered, in a line.
std::string operation_line(const api::Operation& operation, const Terminal& terminal);

// What it waits for, a line for each.
std::string wait_lines(const std::vector<api::Blocker>& waits, const Terminal& terminal);

// A line for each entry of its history that `known`, an earlier history, does not have. The times
// do not tell which are new, because the coordinator's clock may jump back.
std::vector<std::string> history_lines(const api::Operation& operation,
                                       const std::vector<api::OperationHistoryItem>& known);

// The progress of a reassignment for a log, where nothing can be redrawn.
class ProgressLog {
  public:
    // Empty if the operation moves no replicas, nothing has changed, or the last line is recent.
    std::string next_line(const api::Operation& operation, SteadyTime now);

  private:
    std::string printed_;
    std::optional<SteadyTime> printed_at_;
};

}  // namespace ballast::cli
