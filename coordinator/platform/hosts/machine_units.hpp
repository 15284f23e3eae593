// systemd's part in what runs on a machine.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace ballast {

constexpr const char* kUnits = "/etc/systemd/system";

// And we may command it.
bool has_systemd();
// "ballast-demo-kafka-0.service"
std::string unit_name(const std::string& cluster, const std::string& service);
// Stops what it keeps, in order, and forgets it. Errors: io.
Result<void> remove_unit(const std::string& cluster, const std::string& service);
// A short tool of the system, waited for. Errors: io, with what it said.
Result<void> run_tool(std::vector<std::string> argv);

}  // namespace ballast
