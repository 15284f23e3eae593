// The request of `ballast operations rollback`, with the confirmations that it turns out to need.
#pragma once

#include <json/value.h>

#include <functional>

#include "common/base/result.hpp"
#include "coordinator/cli/config/confirm_change.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Sends a body to POST /v1/operations/ID/rollback and returns the answer.
using PostRollback = std::function<Result<Json::Value>(const Json::Value& body)>;

// The first request confirms nothing. If the coordinator asks for one, this shows the differences,
// asks as `ballast apply` does, and repeats the request. Returns the new operation. Errors: as
// `post` and confirm_change().
Result<Json::Value> start_rollback(const PostRollback& post, ConfirmFlags flags,
                                   Terminal& terminal);

}  // namespace ballast::cli
