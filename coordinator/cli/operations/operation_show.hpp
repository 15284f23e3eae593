// An operation in a terminal, as it goes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/client/coordinator_client.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// What programs get to read: the operation at each change, or only when it is over.
enum class Told : std::uint8_t { each_change, end };

// Until it moves no more. The command's exit code: 0 if it is done or in `wanted_state`.
int show_operation(const Coordinator& coordinator, const std::string& id, OutputFormat format,
                   Told told, const Deadline& deadline, Terminal& terminal,
                   std::string_view wanted_state = "DONE", const IsEnough& is_enough = {});

// Waits for an operation that was just started or steered, or only prints its state. The exit code.
int follow_operation(const Coordinator& coordinator, const Json::Value& operation, bool wait,
                     OutputFormat format, const Deadline& deadline, Terminal& terminal,
                     std::string_view wanted_state = "DONE");

// Begins it, and shows it to its end. A coordinator that has just started is given a minute to
// learn the facts. The exit code.
int run_operation(const Json::Value& request, const ClusterChoice& choice, const Deadline& deadline,
                  Terminal& terminal);

}  // namespace ballast::cli
