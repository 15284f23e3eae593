// Generates docs/reference/cli.md from the command table.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "coordinator/cli/frame/command_table.hpp"
#include "coordinator/cli/frame/help.hpp"
#include "tests/unit/base/generated_page.hpp"

namespace ballast::cli {
namespace {

// The help of a command without its title and without the global options, which stand once.
std::string reference_entry(const CommandSpec& command) {
    auto help = help_text(command.path);
    const auto global = help.find("\nGlobal options:");
    help.erase(global, help.find("\nExamples:") - global);
    return fmt::format("\n### ballast {}\n\n{}.\n\n```text\n{}```\n", command.path, command.summary,
                       help.substr(help.find("Usage:")));
}

std::string cli_reference() {
    std::string index;
    std::string entries;
    for (const auto& subject : command_subjects()) {
        entries += fmt::format("\n## {}\n", subject.title);
        std::vector<std::string> links;
        for (const auto word : subject.words) {
            for (const auto* command : commands_under(word)) {
                std::string anchor(command->path);
                std::ranges::replace(anchor, ' ', '-');
                links.push_back(fmt::format("[{}](#ballast-{})", command->path, anchor));
                entries += reference_entry(*command);
            }
        }
        index += fmt::format("| {} | {} |\n", subject.title, fmt::join(links, ", "));
    }
    const auto all = help_text("all");
    return fmt::format(
        "# CLI reference\n\nThis page is generated from the same table as `ballast --help`. "
        "[Scripting](../scripting.md) describes the JSON output.\n\n"
        "| Subject | Commands |\n|---|---|\n{}\n## Global options and exit codes\n\n"
        "```text\n{}```\n{}",
        index, all.substr(all.find("Global options:")), entries);
}

TEST(CliReference, IsCurrent) {
    test::expect_current_page("docs/reference/cli.md", cli_reference());
}

}  // namespace
}  // namespace ballast::cli
