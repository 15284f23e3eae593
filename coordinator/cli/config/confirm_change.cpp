#include "coordinator/cli/config/confirm_change.hpp"

#include <fmt/format.h>

#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {

CommandSpec with_confirm_options(CommandSpec command) {
    command.options.push_back(
        {.name = "allow-less-security",
         .value = flag(),
         .help = "Allow changes that weaken security, such as removing authentication"});
    command.confirms = "Do not ask for confirmation, even if records may be lost";
    return command;
}

OptionSpec allow_client_errors_option() {
    return {.name = "allow-client-errors",
            .value = flag(),
            .help = "Continue even if the change makes client requests fail"};
}

ConfirmFlags read_confirm_flags(const Reader& read) {
    return {.yes = read.flag("yes"), .allow_less_security = read.flag("allow-less-security")};
}

Result<coordinator::Confirmations> confirm_change(bool may_lose, bool less_secure,
                                                  ConfirmFlags flags, Terminal& terminal) {
    const bool must_ask = may_lose && !flags.yes;
    if (less_secure && !flags.allow_less_security) {
        return fail(ErrorKind::refused,
                    fmt::format("nothing was changed: this change weakens security, because it "
                                "gives clients access that they do not have now; if that is "
                                "intended, add --allow-less-security{}",
                                must_ask ? ", and --yes because records may also be lost" : ""));
    }
    if (must_ask && !terminal.confirm("This change can cause records to be lost.", "yes")) {
        return fail(ErrorKind::refused,
                    "the change can cause records to be lost and was not confirmed, so nothing was "
                    "changed: type yes at the prompt, or add --yes");
    }
    return coordinator::Confirmations{.loss = may_lose, .less_security = flags.allow_less_security};
}

Result<void> confirm_irreversible(std::string_view effect, bool yes, Terminal& terminal) {
    if (yes || terminal.confirm(effect, "yes")) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("{} The change was not confirmed, so nothing was changed: type yes at "
                            "the prompt, or add --yes",
                            effect),
                "NOT_CONFIRMED");
}

}  // namespace ballast::cli
