// An operation in a terminal, as it goes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

// What programs get to read: the operation at each change, or only when it is over.
enum class Told : std::uint8_t { each_change, end };

// Until it moves no more. The command's exit code: 0 if it is done or in `wanted_state`.
int show_operation(const Coordinator& coordinator, const std::string& id, OutputFormat format,
                   Told told, const Deadline& deadline, Terminal& terminal,
                   std::string_view wanted_state = "DONE", const IsEnough& is_enough = {});

}  // namespace ballast::cli
