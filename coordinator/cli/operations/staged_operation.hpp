// Plans and runs an operation that has stages.
#pragma once

#include <optional>
#include <string>

#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"

namespace ballast::cli {

// POST /v1/plan/operation. A coordinator that has just started gets half a minute to learn the
// cluster's state. A refusal is part of the answer. Errors: as ask_coordinator().
Result<api::StagedPlan> plan_staged(const Json::Value& request, const ClusterChoice& choice);

// The unfinished operation that an earlier request with the same subject started.
std::optional<api::Operation> unfinished_operation(const Json::Value& request,
                                                   const Coordinator& coordinator);

// plan_staged(), but if that operation exists, the plan has its goal and stages, and needs no
// consent.
Result<api::StagedPlan> plan_or_continue(const Json::Value& request, const Reader& read,
                                         const ClusterChoice& choice);

// Why the plan cannot start now: its refusal other than NOTHING_TO_DO, or OPERATION_ACTIVE.
Result<void> check_staged_plan(const api::StagedPlan& plan);

// run_change() for that plan, which ends at its refusal.
Result<int> run_plan(const api::StagedPlan& plan, std::string word, const Reader& read,
                     Terminal& terminal, const SendChange& send);

// All of it, for a command that has nothing to do between the consent and the start.
template <class Request>
Result<int> run_staged(const Request& request, const api::StagedPlan& plan, std::string word,
                       OperationRun run, const Reader& read, const ClusterChoice& choice,
                       Terminal& terminal) {
    return run_plan(plan, std::move(word), read, terminal, [&](const Accepted& accepted) {
        run.request = api::write(granted(request, accepted, read));
        return run_operation(run, choice, terminal);
    });
}

}  // namespace ballast::cli
