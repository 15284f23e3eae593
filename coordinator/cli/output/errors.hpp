// What went wrong, on standard error, with what to do next.
#pragma once

#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/cli/frame/arguments.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// "error: MESSAGE", and "next: NEXT" where it is not empty; returns the error's exit code.
int report_error(Terminal& terminal, const Error& error, std::string_view next = {});

// The message, the hint and the command's usage; returns 2.
int report_usage(Terminal& terminal, const UsageError& error);

// The same, with what to look at if an operation or the cluster's state is in the way.
int report_refused(const Error& error, Terminal& terminal);

}  // namespace ballast::cli
