#include "coordinator/cli/security/password_command.hpp"
#include "coordinator/cli/operations/run_operation.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {

Result<int> rotate_inter_broker_password(const Reader& read, const ClusterChoice& choice,
                                         Terminal& terminal) {
    const auto request = granted(api::RotatePasswordRequest{.reason = read.text("reason").value_or(
                                                                "ballast secrets rotate")},
                                 {}, read);
    const auto waiting = read_waiting(read).by_default();
    TRY(const auto plan, plan_or_continue(api::write(request), read, choice));
    TRY(const int code,
        run_staged(request, plan, "yes", {.waiting = waiting}, read, choice, terminal));
    if (code == kExitDone && !read.flag("dry-run")) {
        terminal.write(
            fmt::format("{}; create a new backup, because older ones lack the new password\n",
                        waiting.waits() ? "the nodes refuse the old inter-broker password"
                                        : "wait until the operation has finished"));
    }
    return code;
}

std::vector<CommandSpec> password_rows() {
    return {
        {.path = "secrets rotate",
         .run = rotate_inter_broker_password,
         .summary = "Rotate the inter-broker password",
         .text =
             "Brokers and controllers log in to each other as a super user, with a password that "
             "every host of a node knows. The command replaces it in three rolling restarts while "
             "clients keep working: the nodes first accept both passwords, then use the new one, "
             "and then refuse the old one. If interrupted, run the command again.",
         .options = {result_output()},
         .operation = OperationSpec{.waits = Waits::by_default, .plans = true, .restarts = true},
         .examples = {{"ballast secrets rotate", "Lock a removed host out of Kafka"}},
         .exit_codes = {{0, "the old password no longer works"},
                        {1, "the operation was paused, halted or cancelled"},
                        {3, "the coordinator is unreachable"},
                        {4, "refused: a rolling restart is not safe, or a host has not joined"},
                        {5, "the wait timed out; the operation continues"}}}};
}

}  // namespace ballast::cli
