// Runs a command line in the test's process.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/errors.hpp"

namespace ballast::cli {

// Returns the exit code. A line that does not parse fails the test.
inline int run_line(const std::vector<std::string>& words, Terminal& terminal) {
    const auto parsed = parse_exact_args(words);
    const auto* invocation = std::get_if<Invocation>(&parsed);
    if (invocation == nullptr) {
        ADD_FAILURE() << "not a valid command line: " << testing::PrintToString(words);
        return -1;
    }
    const auto& arguments = invocation->arguments;
    const auto code =
        arguments.command->run(Reader(arguments), {invocation->name, invocation->dir}, terminal);
    return code ? *code : report_refused(code.error(), terminal);
}

}  // namespace ballast::cli
