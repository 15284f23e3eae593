// Plans an operation that has stages.
#pragma once

#include <json/value.h>

#include "common/base/result.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// POST /v1/plan/operation. A coordinator that has just started gets half a minute to learn the
// cluster's state. A refusal is part of the answer. Errors: as ask_coordinator().
Result<Json::Value> plan_staged(const Json::Value& request, const ClusterChoice& choice);

// Why that plan cannot start now: its refusal, or OPERATION_ACTIVE.
Result<void> check_staged_plan(const Json::Value& plan);
// Prints the plan's preview, and returns the exit code.
int report_staged_dry_run(const Result<Json::Value>& plan, Terminal& terminal);

// Adds the consent that the plan asks for, once the user has given it.
Json::Value with_irreversible_accepted(Json::Value request, const Json::Value& plan);

// The unfinished operation that an earlier request with the same subject started, or null.
Json::Value unfinished_operation(const Json::Value& request, const ClusterChoice& choice);

// plan_staged(), but if that unfinished operation exists, the plan has its goal and stages, and no
// refusal. No operation blocks a dry run.
Result<Json::Value> plan_or_continue(const Json::Value& request, const ClusterChoice& choice,
                                     bool dry_run);

}  // namespace ballast::cli
