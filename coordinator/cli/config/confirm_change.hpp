// The questions that a command asks before a risky change of the cluster configuration.
#pragma once

#include <vector>

#include "common/base/result.hpp"
#include "coordinator/cli/frame/command_table.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/plan/changes/change_gate.hpp"

namespace ballast::cli {

struct ConfirmFlags {
    bool yes = false;
    bool allow_less_security = false;
};

// Appends --allow-less-security and --yes (-y) to the options of a command.
CommandSpec with_confirm_options(CommandSpec command);
ConfirmFlags read_confirm_flags(const Reader& read);
OptionSpec allow_client_errors_option();

// Only its flag confirms weaker security. A possible loss of records can also be confirmed at a
// prompt. Errors: refused; the message names the flags that confirm the change.
Result<coordinator::Confirmations> confirm_change(bool may_lose, bool less_secure,
                                                  ConfirmFlags flags, Terminal& terminal);

// `effect` is a sentence. Where nobody can be asked, only `yes` confirms it. Errors: refused.
Result<void> confirm_irreversible(std::string_view effect, bool yes, Terminal& terminal);

}  // namespace ballast::cli
