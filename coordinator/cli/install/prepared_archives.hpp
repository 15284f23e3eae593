// What `nodes prepare` and `scale` share for clusters on machines of their own.
#pragma once

#include <string>

#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/host/install/machine_prepare.hpp"

namespace ballast::cli {

// Which archive is for which machine.
std::string archive_table(const PreparedMachines& made, const Terminal& terminal);

// The same for `-o json`, with the path of each bundle.
Json::Value bundles_result(const PreparedMachines& made);

// Whether the brokers that it has not may go, which is asked before anything is written; the
// machine of each looks again. Errors: refused.
Result<void> check_brokers_empty(const ClusterFolder& folder, const document::Document& after);

}  // namespace ballast::cli
