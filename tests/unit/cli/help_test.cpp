#include "coordinator/cli/frame/help.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/frame/args.hpp"

namespace ballast::cli {
namespace {

std::vector<std::string> path_words(std::string_view path) {
    std::vector<std::string> words;
    for (const auto word : split(path, ' ')) {
        words.emplace_back(word);
    }
    return words;
}

// Runs of blanks and line feeds as one blank.
std::string unwrapped(std::string_view text) {
    std::string out;
    for (const char c : text) {
        if (c != ' ' && c != '\n') {
            out += c;
        } else if (!out.ends_with(' ')) {
            out += ' ';
        }
    }
    return out;
}

class CommandHelp : public testing::TestWithParam<CommandSpec> {};

TEST_P(CommandHelp, SaysAll) {
    const CommandSpec& command = GetParam();
    auto words = path_words(command.path);
    for (const char* flag : {"--help", "-h"}) {
        words.emplace_back(flag);
        const auto result = parse_args(words);
        ASSERT_TRUE(std::holds_alternative<HelpWanted>(result));
        EXPECT_EQ(std::get<HelpWanted>(result).path, command.path);
        words.pop_back();
    }
    const std::string help = help_text(command.path);
    const std::string joined = unwrapped(help);
    EXPECT_TRUE(help.contains(command.summary));
    EXPECT_TRUE(help.contains("Usage: ballast " + std::string(command.path)));
    EXPECT_TRUE(help.contains("\nExamples:\n"));
    EXPECT_TRUE(help.contains("\nExit codes:\n"));
    EXPECT_TRUE(help.contains("  2  the command line is wrong"));
    EXPECT_EQ(help.find("\n  2  "), help.rfind("\n  2  "));
    EXPECT_TRUE(help.contains("--name NAME"));
    for (const OptionSpec& option : command.options) {
        EXPECT_TRUE(help.contains("--" + std::string(option.name)));
        EXPECT_TRUE(option.fallback.empty() ||
                    joined.contains("(default: " + std::string(option.fallback) + ")"));
    }
    for (const auto line : split(help, '\n')) {
        EXPECT_LE(display_width(line), 80U) << line;
    }
}

TEST_P(CommandHelp, HasExamplesThatParse) {
    for (const auto& example : GetParam().examples) {
        if (example.command.starts_with("ballast ") &&
            example.command.find_first_of("|&<>'\"$") == std::string_view::npos) {
            const auto parsed = parse_args(path_words(example.command.substr(8)));
            EXPECT_FALSE(std::holds_alternative<UsageError>(parsed)) << example.command;
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Table, CommandHelp,
                         testing::ValuesIn(command_table().begin(), command_table().end()),
                         [](const auto& info) {
                             std::string name(info.param.path);
                             std::ranges::replace(name, ' ', '_');
                             std::ranges::replace(name, '-', '_');
                             return name;
                         });

TEST(Help, WinsOverWhatIsWrongOrMissing) {
    for (const auto& words : std::vector<std::vector<std::string>>{
             {"topic", "create", "--help"}, {"up", "--help", "--brokers", "x"}}) {
        EXPECT_TRUE(std::holds_alternative<HelpWanted>(parse_args(words)));
    }
}

TEST(Help, OfTheProgramListsEveryCommand) {
    const auto result = parse_args(std::vector<std::string>{"--help"});
    ASSERT_TRUE(std::holds_alternative<HelpWanted>(result));
    const std::string help = unwrapped(help_text(""));
    const std::string all = help_text("all");
    for (const CommandSpec& command : command_table()) {
        EXPECT_NE(all.contains("\n  " + std::string(command.path) + " "), command.hidden)
            << command.path;
        for (const auto& word : path_words(command.path)) {
            EXPECT_TRUE(help.contains(word) || command.hidden) << command.path;
        }
    }
}

TEST(Help, ShowsTheCommonCommandsOnTheFirstScreen) {
    const std::string help = help_text("");
    EXPECT_LE(std::ranges::count(help.substr(0, help.find("All commands by subject:")), '\n'), 24);
    for (const auto line : split(help, '\n')) {
        EXPECT_LE(display_width(line), 80U) << line;
    }
}

TEST(Help, OfAGroupListsItsCommands) {
    const auto result = parse_args(std::vector<std::string>{"topic", "--help"});
    ASSERT_TRUE(std::holds_alternative<HelpWanted>(result));
    EXPECT_EQ(std::get<HelpWanted>(result).path, "topic");
    EXPECT_TRUE(help_text("topic").contains("topic describe"));
    EXPECT_FALSE(help_text("topic").contains("config validate"));
}

TEST(Help, UsageLineShowsArgumentsAndOptions) {
    EXPECT_EQ(usage_line(*find_command("topic delete")),
              "ballast topic delete NAME [--allow-internal] [--dry-run] [--accept-loss]\n          "
              " [-y] [-o FORMAT]");
    EXPECT_EQ(usage_line(*find_command("completion")), "ballast completion SHELL");
}

}  // namespace
}  // namespace ballast::cli
