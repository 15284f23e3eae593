// A command line that has been parsed and checked.
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <variant>

#include "coordinator/cli/frame/arguments.hpp"
#include "coordinator/cli/output/output_format.hpp"

namespace ballast::cli {

struct Invocation {
    std::string name;           // --name; empty: not given
    std::filesystem::path dir;  // --dir; empty: not given
    bool no_colour = false;
    OutputFormat format = OutputFormat::text;
    bool collects_result = false;
    Arguments arguments;
    // Of a line that was only guessed at: the command that it was taken for, where that is not
    // plain, and the brokers that it named.
    std::string taken_for;
    std::string bootstrap;
};

// `words` without the program's name. A line that is none of ours, but that people type who know
// other tools, is taken for what it means where that only reads; else the error names the command.
std::variant<Invocation, HelpWanted, UsageError> parse_args(std::span<const std::string> words);
// Without guesses.
std::variant<Invocation, HelpWanted, UsageError> parse_exact_args(
    std::span<const std::string> words);

}  // namespace ballast::cli
