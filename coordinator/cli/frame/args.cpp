#include "coordinator/cli/frame/args.hpp"

#include <utility>

#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/frame/settled_arguments.hpp"

namespace ballast::cli {

std::variant<Invocation, HelpWanted, UsageError> parse_exact_args(
    std::span<const std::string> words) {
    // What everybody types; the command is `version`.
    static const std::vector<std::string> kVersionCommand{"version"};
    if (words.size() == 1 && words.front() == "--version") {
        words = kVersionCommand;
    }
    auto parsed = parse_arguments(words);
    if (auto* help = std::get_if<HelpWanted>(&parsed)) {
        return std::move(*help);
    }
    if (auto* error = std::get_if<UsageError>(&parsed)) {
        return std::move(*error);
    }
    auto& arguments = std::get<Arguments>(parsed);
    if (auto error = settle(arguments)) {
        return *std::move(error);
    }
    const Reader read(arguments);
    Invocation invocation{.name = read.text("name").value_or(""),
                          .dir = read.text("dir").value_or(""),
                          .no_colour = read.flag("no-color"),
                          .format = read.requested_format(),
                          .collects_result = read.collects_result()};
    invocation.arguments = std::move(arguments);
    return invocation;
}

}  // namespace ballast::cli
