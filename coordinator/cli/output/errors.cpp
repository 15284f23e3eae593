#include "coordinator/cli/output/errors.hpp"

#include <fmt/format.h>

#include "coordinator/cli/frame/help.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

// Returns the first command that the message tells the user to run, or an empty string.
std::string_view command_to_run(std::string_view message) {
    constexpr std::string_view kRun = "run `";
    const auto at = message.find("run `ballast ");
    const auto rest = at == std::string_view::npos ? "" : message.substr(at + kRun.size());
    return rest.substr(0, rest.find('`'));
}

}  // namespace

int report_error(Terminal& terminal, const Error& error, std::string_view next) {
    const int exit_code = print_error(terminal, error);
    terminal.failure().next = next.empty() ? command_to_run(error.message) : next;
    if (!next.empty()) {
        terminal.write_error(fmt::format("next: {}\n", next));
    }
    return exit_code;
}

int report_refused(const Error& error, Terminal& terminal) {
    const auto* const next = error.code == "OPERATION_ACTIVE" ? "ballast operations explain"
                             : error.code == "NOT_SAFE" || error.code == kNotKnown
                                 ? "ballast health"
                                 : "";
    return report_error(terminal, error, next);
}

int report_usage(Terminal& terminal, const UsageError& error) {
    print_problem(terminal, error.hint.empty() ? error.message : error.message + "; " + error.hint);
    terminal.failure().next = error.next;
    terminal.write_error(error.next.empty() ? short_usage(error.path)
                                            : fmt::format("next: {}\n", error.next));
    return kExitUsage;
}

}  // namespace ballast::cli
