// What `topic alter` and `group alter` do: show the plan, ask about its harm, and apply it.
#pragma once

#include <string_view>

#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/frame/command.hpp"

namespace ballast::cli {

// `call` asks for the plan. The same path without "/plan" makes the change.
int run_alteration(const Reader& read, const ClusterChoice& choice, Terminal& terminal,
                   std::string_view noun, AdminCall call);

}  // namespace ballast::cli
