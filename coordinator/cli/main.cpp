// ballast: the command line.
#include <fmt/format.h>

#include <csignal>
#include <string>
#include <variant>
#include <vector>

#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/context_commands.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/help.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/structured_output.hpp"
#include "coordinator/host/client/suggestion.hpp"
#include "coordinator/host/client/workstation_renewal.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

// A cluster that was named here is named in each command that is suggested.
void complete_suggestions(const ClusterChoice& choice, Terminal& terminal) {
    std::string name = choice.name;
    if (name.empty() && !choice.dir.empty()) {
        name = read_record({choice.dir}).value_or(ClusterRecord()).name;
    }
    if (!name.empty()) {
        terminal.set_suggestions([name](std::string_view text) { return suggest_for(name, text); });
    }
}

int run_command(const Invocation& invocation, const std::vector<std::string>& words,
                Terminal& terminal) {
    if (!invocation.taken_for.empty()) {
        terminal.write_error(fmt::format("note: running `{}`\n", invocation.taken_for));
    }
    if (const auto done = run_in_context(invocation, words, terminal)) {
        return *done;
    }
    if (invocation.collects_result) {
        terminal.collect_result();
    }
    const ClusterChoice choice{invocation.name, invocation.dir, say_acting_directly_once(terminal)};
    complete_suggestions(choice, terminal);
    if (const auto folder = find_cluster(choice.name, choice.dir)) {
        // If this keeps failing, `ballast status` says when the certificate expires.
        (void)renew_workstation_certificate(*folder, SystemClock().wall());
    }
    if (const auto meant = check_bootstrap(invocation.bootstrap, choice); !meant) {
        return report_error(terminal, meant.error());
    }
    const auto code =
        invocation.arguments.command->run(Reader(invocation.arguments), choice, terminal);
    return code ? *code : report_refused(code.error(), terminal);
}

int run(const std::vector<std::string>& words) {
    const auto parsed = parse_args(words);
    const auto* invocation = std::get_if<Invocation>(&parsed);
    Terminal terminal = Terminal::of_process(invocation != nullptr && invocation->no_colour);
    if (const auto* help = std::get_if<HelpWanted>(&parsed)) {
        terminal.write(help_text(help->path));
        return 0;
    }
    terminal.set_format(invocation != nullptr ? invocation->format : requested_format(words));
    const int exit_code = invocation != nullptr
                              ? run_command(*invocation, words, terminal)
                              : report_usage(terminal, std::get<UsageError>(parsed));
    print_structured_result(terminal, exit_code);
    return exit_code;
}

}  // namespace
}  // namespace ballast::cli

int main(int argc, char** argv) {
    // A reader that goes away (`ballast logs | head`) is a failed write, not a death.
    std::signal(SIGPIPE, SIG_IGN);
    return ballast::cli::run(std::vector<std::string>(argv + 1, argv + argc));
}
