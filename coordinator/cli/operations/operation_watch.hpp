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
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

// Neither over, nor waiting for a person.
bool is_moving(const Json::Value& operation);

// The ID of the operation that blocks others, or empty if there is none. Errors: as ask().
Result<std::string> active_operation(const ClusterChoice& choice);

// POST /v1/operations. One whose answer got lost is asked for again, under the same key: it begins
// once. Errors: as ask_coordinator(); the message says where it may have begun all the same.
Result<Json::Value> begin_operation(const Coordinator& coordinator, const Json::Value& request,
                                    Terminal& terminal);

// Why none was begun, with what to look at; the exit code.
int report_not_begun(const Error& error, Terminal& terminal);

// Ends the watching of an operation that is still moving.
using IsEnough = std::function<bool(const Json::Value& operation)>;

// Looks again and again and shows each answer, until the operation moves no more; gives that
// answer. Or the exit code, where the watching ended earlier and said so: by Ctrl-C, at the
// deadline, or since no coordinator answers any more. The operation goes on.
std::expected<Json::Value, int> watch_operation(const Coordinator& coordinator,
                                                const std::string& id, Terminal& terminal,
                                                const std::function<void(const Json::Value&)>& show,
                                                const Deadline& deadline,
                                                const IsEnough& is_enough = {});

// The error of a wait that `--timeout` ended. `subject` is what the command waited for, and
// `outcome` says what happens now.
Error timeout_error(const Deadline& deadline, std::string_view subject, std::string_view outcome);

}  // namespace ballast::cli
