// `ballast top --clients`: which users or client IDs cause the load.
#pragma once

#include <json/value.h>

#include <string>

#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

// Errors: invalid, if the options of `top` do not go together.
Result<void> check_top_options(const Reader& read);

Result<int> run_top_clients(const Reader& read, const Coordinator& coordinator, Terminal& terminal);

// Shows a finished measurement as a table.
std::string top_clients_page(const Json::Value& measurement, const Terminal& terminal);

}  // namespace ballast::cli
