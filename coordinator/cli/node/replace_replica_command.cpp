// `ballast node replace-replica`: a broker replicates one partition again.
#include <json/value.h>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/reconcile/replica_stages.hpp"

namespace ballast::cli {
namespace {

Result<int> run_replace_replica(const Reader& read, const ClusterChoice& choice,
                                Terminal& terminal) {
    start_operation_result(read.flag("dry-run"), terminal);
    const auto request =
        granted(api::ReplaceReplicaRequest{.node = read.all_arguments().front(),
                                           .partition = read.all_arguments().back(),
                                           .reason = read.text("reason").value_or("")},
                {}, read);
    TRY(const auto plan, plan_or_continue(api::write(request), read, choice));
    terminal.result()["copies"] = json_array(*plan.details.copies);
    if (read.flag("dry-run") ||
        !check_staged_plan(plan)) {  // Otherwise the operation reports them.
        for (const auto& copy : *plan.details.copies) {
            terminal.write(printable(copy.asString()) + "\n");
        }
    }
    TRY(const int code,
        run_staged(request, plan, "yes", {.waiting = read_waiting(read)}, read, choice, terminal));
    const auto& failure = terminal.failure().code;
    return code == kExitNo &&
                   (failure == coordinator::kNoSoundCopy || failure == coordinator::kCopyNeeded)
               ? kExitRefused
               : code;
}

}  // namespace

std::vector<CommandSpec> replace_replica_rows() {
    return {
        {.path = "node replace-replica",
         .run = run_replace_replica,
         .summary = "Replace a broker's damaged copy of one partition",
         .text =
             "Verifies the checksums of all copies, moves the leadership to a sound one, and "
             "restarts the broker when `ballast may-stop` allows it. While the broker is down, "
             "its copy moves out of the log directory, so that it replicates the partition again. "
             "The old copy is never deleted.\nThe command refuses unless another replica is in "
             "sync and was read without an error, and then says what each copy has. "
             "--dry-run shows the same, but reads each copy for only three seconds.",
         .arguments = {{.value = value(ValueKind::node, "NODE"),
                        .help = "The broker with the damaged copy",
                        .required = true},
                       {.value = value(ValueKind::text, "PARTITION"),
                        .help = "The topic and the partition number, such as orders-3",
                        .required = true}},
         .options = {result_output()},
         .operation = OperationSpec{.waits = Waits::by_default, .plans = true, .restarts = true},
         .examples = {{"ballast node replace-replica kafka-1 orders-3 --dry-run",
                       "Show which copies are damaged"},
                      {"ballast node replace-replica kafka-1 orders-3",
                       "Replicate orders-3 to kafka-1 again"}},
         .exit_codes = {
             {0, "the new copy is in sync"},
             {1, "there is no such replica, or the operation has halted or was cancelled"},
             {3, kNoCoordinator},
             {4,
              "refused: no other copy is sound, Kafka needs this one, or the broker cannot be "
              "stopped"},
             {5, kOperationTimedOut}}}};
}

}  // namespace ballast::cli
