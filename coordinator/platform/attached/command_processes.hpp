// Ends a restart command together with the programs that it has started.
#pragma once

#include <vector>
#include "common/base/process_identity.hpp"

namespace ballast::coordinator {

// Returns the processes in the command's session, or none if the command has ended. JVMs are left
// out, because one of them may be the broker that the command has started. Blocks.
std::vector<ProcessIdentity> processes_of_command(const ProcessIdentity& command);

// Signals those that still run, and returns whether there were any.
bool signal_processes(const std::vector<ProcessIdentity>& processes, int signal);

}  // namespace ballast::coordinator
