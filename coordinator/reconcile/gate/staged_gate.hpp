// Plans and checks the operations that have stages.
#pragma once

#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

// An attached cluster has no configuration, and the stages that run there need none.
boost::asio::awaitable<Result<document::Document>> document_for_stages(GateParts& parts);

struct StagedPlan {
    Prepared prepared;
    NodeControl control = NodeControl::coordinator;
    std::string irreversible = {};            // as irreversible_effect()
    std::optional<RebalancePlan> moves = {};  // These empty the leaving brokers or the directory.
};

// Runs the work on a worker thread. Errors: those of GateParts::administer and of the platform.
boost::asio::awaitable<Result<void>> with_action_context(
    GateParts& parts, std::function<void(const ActionContext&)> work);

// Changes nothing. A refusal is part of the plan.
boost::asio::awaitable<Result<StagedPlan>> plan_staged(GateParts& parts, OperationRequest wanted,
                                                       std::string body);

// Completes the request with its goal and stages, which `body` describes.
boost::asio::awaitable<Gated<OperationRequest>> settle_staged(GateParts& parts,
                                                              OperationRequest request,
                                                              std::string body);

// The body of a request that changes the number of nodes.
std::string scale_body(Role role, int replicas);

}  // namespace ballast::coordinator
