#include "coordinator/cli/security/password_command.hpp"

#include <json/value.h>
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

int run_secrets_rotate(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return rotate_inter_broker_password(read.flag("allow-unavailable"), read_deadline(read), choice,
                                        terminal);
}

}  // namespace

int rotate_inter_broker_password(bool allow_unavailable, const Deadline& deadline,
                                 const ClusterChoice& choice, Terminal& terminal) {
    Json::Value request;
    request["kind"] = "rotate-password";
    request["reason"] = "ballast secrets rotate";
    request["allow_unavailable"] = allow_unavailable;
    const auto plan = plan_or_continue(request, choice, false);
    if (const auto may = plan ? check_staged_plan(*plan) : std::unexpected(plan.error()); !may) {
        return report_error(terminal, may.error());
    }
    const int code = run_staged(request, choice, deadline, terminal);
    if (code == kExitDone) {
        terminal.write(
            "the nodes refuse the old inter-broker password; create a new backup, because older "
            "ones lack the new password\n");
    }
    return code;
}

std::vector<CommandSpec> password_rows() {
    auto limit = wait_timeout();
    limit.help = "Stop waiting after this long; the operation continues";
    return {
        {.path = "secrets rotate",
         .run = run_secrets_rotate,
         .summary = "Rotate the inter-broker password",
         .text =
             "Brokers and controllers log in to each other as a super user, with a password that "
             "every host of a node knows. The command replaces it in three rolling restarts while "
             "clients keep working: the nodes first accept both passwords, then use the new one, "
             "and then refuse the old one. If interrupted, run the command again.",
         .options = {{.name = "allow-unavailable",
                      .value = flag(),
                      .help =
                          "Also restart brokers with partitions that can never spare a replica"},
                     limit,
                     result_output()},
         .examples = {{"ballast secrets rotate", "Lock a removed host out of Kafka"}},
         .exit_codes = {{0, "the old password no longer works"},
                        {1, "the operation was paused, halted or cancelled"},
                        {3, "the coordinator is unreachable"},
                        {4, "refused: a rolling restart is not safe, or a host has not joined"},
                        {5, "the wait timed out; the operation continues"}}}};
}

}  // namespace ballast::cli
