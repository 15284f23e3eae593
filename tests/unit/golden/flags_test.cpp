// Every command keeps its arguments, options, letters, defaults, limits and exit codes.
#include <fmt/format.h>

#include <algorithm>

#include "coordinator/cli/frame/command_table.hpp"
#include "tests/unit/golden/golden_file.hpp"

namespace ballast::cli {
namespace {

using ballast::test::GoldenLines;

void add_value_facts(const std::string& subject, const ValueSpec& value, GoldenLines& lines) {
    for (const auto choice : value.choices) {
        lines.insert(fmt::format("{} accepts {}", subject, choice));
    }
    if (!value.word.empty()) {
        lines.insert(fmt::format("{} accepts {}", subject, value.word));
    }
    if (value.largest != 0) {
        lines.insert(fmt::format("{} accepts {} to {}", subject, value.smallest, value.largest));
    }
}

void add_option_facts(std::string_view path, const OptionSpec& option, GoldenLines& lines) {
    const auto subject = fmt::format("{}: --{}", path, option.name);
    lines.insert(option.value.kind == ValueKind::flag
                     ? subject + " is a flag"
                     : fmt::format("{} defaults to '{}'", subject, option.fallback));
    if (option.letter != 0) {
        lines.insert(fmt::format("{} is -{}", subject, option.letter));
    }
    if (option.repeatable) {
        lines.insert(subject + " can be repeated");
    }
    add_value_facts(subject, option.value, lines);
}

// A script that worked must not lack anything that a later version requires.
std::string required_parts(const CommandSpec& command) {
    auto parts = fmt::format("{} arguments",
                             std::ranges::count(command.arguments, true, &ArgumentSpec::required));
    for (const auto& option : command.options) {
        parts += option.required ? fmt::format(" --{}", option.name) : "";
    }
    return parts;
}

TEST(Golden, CommandsKeepTheirFlagsAndExitCodes) {
    GoldenLines lines;
    for (const auto& option : global_options()) {
        add_option_facts("every command", option, lines);
    }
    for (const auto& command : command_table()) {
        lines.insert(fmt::format("{}: requires {}", command.path, required_parts(command)));
        for (std::size_t i = 0; i < command.arguments.size(); ++i) {
            const auto subject = fmt::format("{}: argument {}", command.path, i + 1);
            lines.insert(subject + (command.arguments[i].many ? " can be repeated" : " exists"));
            add_value_facts(subject, command.arguments[i].value, lines);
        }
        for (const auto& option : command.options) {
            add_option_facts(command.path, option, lines);
        }
        for (const auto& exit : command.exit_codes) {
            lines.insert(fmt::format("{}: exits with {}", command.path, exit.code));
        }
    }
    ballast::test::expect_golden_kept("flags.golden", lines);
}

}  // namespace
}  // namespace ballast::cli
