// The result or the error of a command as JSON or YAML.
#pragma once

#include <span>
#include <string>

#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// The format that a command line asks for. It works on lines that cannot be parsed, too.
OutputFormat requested_format(std::span<const std::string> words);

// Prints the collected result, or the error of a command that has printed nothing on standard
// output. It does nothing unless the terminal's format is JSON or YAML.
void print_structured_result(Terminal& terminal, int exit_code);

}  // namespace ballast::cli
