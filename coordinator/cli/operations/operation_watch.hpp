// Operations of the coordinator, begun and watched from a terminal.
#pragma once

#include <json/value.h>

#include <expected>
#include <functional>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

// Neither over, nor waits for a person.
bool is_moving(std::string_view state);
bool blocks_others(const api::OperationSummary& operation);

// Errors of these four: as ask(). The newest operation comes first.
Result<std::vector<api::OperationSummary>> list_operations(const Coordinator& coordinator);
Result<api::Operation> get_operation(const Coordinator& coordinator, const std::string& id);
Result<api::Operation> steer_operation(const Coordinator& coordinator, const std::string& id,
                                       std::string_view verb,
                                       const Json::Value& body = Json::objectValue);
// The ID of the operation that blocks others, or empty if there is none.
Result<std::string> active_operation(const ClusterChoice& choice);

// A request whose answer got lost is repeated under the same key, so its operation begins once.
// Errors: as ask_coordinator(); the message says where it may have begun all the same.
Result<Json::Value> post_once(const Coordinator& coordinator, const std::string& path,
                              const Json::Value& body, std::chrono::seconds limit);
// That, for POST /v1/operations.
Result<api::Operation> begin_operation(const Coordinator& coordinator, const Json::Value& request,
                                       Terminal& terminal);

// Ends the watching of an operation that is still moving.
using IsEnough = std::function<bool(const api::Operation& operation)>;

// Looks again and again and shows each answer, until the operation moves no more; gives that
// answer. Or the exit code, where the watching ended earlier and said so: by Ctrl-C, at the
// deadline, or since no coordinator answers any more. The operation goes on.
std::expected<api::Operation, int> watch_operation(
    const Coordinator& coordinator, const std::string& id, Terminal& terminal,
    const std::function<void(const api::Operation&)>& show, const Deadline& deadline,
    const IsEnough& is_enough = {});

// The error of a wait that `--timeout` ended. `subject` is what the command waited for, and
// `outcome` says what happens now.
Error timeout_error(const Deadline& deadline, std::string_view subject, std::string_view outcome);

}  // namespace ballast::cli
