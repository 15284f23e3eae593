// The one way in which a command starts or resumes an operation, and follows it.
#pragma once

#include <json/value.h>

#include <functional>
#include <string_view>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

// Most commands set only the first two members.
struct OperationRun {
    Json::Value request = {};  // This is the body of POST /v1/operations.
    Waiting waiting = {};
    OutputFormat format = OutputFormat::text;
    std::string_view wanted_state = "DONE";  // The command also succeeds in this state.
    IsEnough is_enough = {};
    // Gets the operation in another way than with one request.
    std::function<Result<api::Operation>(const Coordinator&)> begin = {};
    // Reports why nothing has started, and returns the exit code.
    std::function<int(const Error&)> report_failure = {};
    // Shows the progress in another form, and returns the exit code.
    std::function<int(const Coordinator&, const api::Operation& operation)> follow = {};
};

// An unfinished operation with stages that has the subject of the request is resumed instead. The
// operation is terminal.result()["operation"] afterwards. Returns the exit code.
int run_operation(const OperationRun& run, const ClusterChoice& choice, Terminal& terminal);

// The operation that the command has started or followed. It is empty if there is none.
api::Operation last_operation(Terminal& terminal);
// Some commands have its members at the top of their result.
void flatten_operation_result(Terminal& terminal);

// Refuses --no-wait where the command itself must finish the work, for that reason.
Result<void> check_waits(const Waiting& waiting, std::string_view reason);

}  // namespace ballast::cli
