// Errors of `up` and `down` as text on standard error and as the command's exit code.
#pragma once

#include "common/base/result.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

constexpr int kExitDone = 0;
constexpr int kExitNo = 1;
constexpr int kExitUsage = 2;
constexpr int kExitUnreachable = 3;
constexpr int kExitRefused = 4;
constexpr int kExitTimedOut = 5;

// The coordinator refuses because it lacks facts: that is no "no".
constexpr const char* kNotKnown = "NOT_KNOWN";

int exit_code_of(const Error& error);
// "error: message" on standard error.
void print_problem(Terminal& terminal, std::string_view message);
void print_warning(Terminal& terminal, std::string_view message);
// Prints and gives the exit code.
int print_error(Terminal& terminal, const Error& error);

}  // namespace ballast::cli
