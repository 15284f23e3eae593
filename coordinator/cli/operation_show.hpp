// An operation in a terminal, as it goes.
#pragma once

#include <cstdint>
#include <string>

#include "coordinator/cli/args.hpp"
#include "coordinator/cli/commands.hpp"
#include "coordinator/cli/overview/coordinator_client.hpp"
#include "coordinator/cli/terminal.hpp"

namespace ballast::cli {

// What programs get to read: the operation at each change, or only when it is over.
enum class Told : std::uint8_t { each_change, end };

// Until it moves no more. The command's exit code.
int show_operation(const Coordinator& coordinator, const std::string& id, OutputFormat format,
                   Told told, Terminal& terminal);

// Begins it, and shows it to its end. A coordinator that has just started is given a minute to
// learn the facts. The exit code.
int run_operation(const Json::Value& request, const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
