// `ballast help` and `ballast completion`.
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/completion.hpp"

namespace ballast::cli {
namespace {

// It has no handler, because the parser turns it into a HelpWanted.
CommandSpec help_spec() {
    return {.path = "help",
            .summary = "Show help for a command",
            .text =
                "This is the same as `ballast COMMAND --help`. `ballast help all` describes every "
                "command in one line.",
            .arguments = {{.value = value(ValueKind::text, "COMMAND"),
                           .help = "A command such as `topic create`, or `all`",
                           .required = false,
                           .many = true}},
            .examples = {{"ballast help topic create", ""}},
            .exit_codes = {{0, "the output was printed"}}};
}

int run_completion(const Reader& read, const ClusterChoice& /*choice*/, Terminal& terminal) {
    terminal.write(completion_script(read.argument()));
    return 0;
}

CommandSpec completion_spec() {
    return {.path = "completion",
            .run = run_completion,
            .summary = "Print a shell completion script",
            .text =
                "The script completes commands, options and their values, and the names of "
                "clusters, nodes, topics and consumer groups.",
            .arguments = {{.value = choice("SHELL", {"bash", "zsh", "fish"}),
                           .help = "bash, zsh or fish"}},
            .examples = {{"source <(ballast completion bash)", "Enable completion in this shell"},
                         {"ballast completion fish > ~/.config/fish/completions/ballast.fish",
                          "Enable completion in every new fish shell"}},
            .exit_codes = {{0, "the output was printed"}},
            .ignores_context = true};
}

}  // namespace

std::vector<CommandSpec> help_rows() {
    return {help_spec(), completion_spec()};
}

}  // namespace ballast::cli
