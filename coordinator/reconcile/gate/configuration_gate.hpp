// Compares a requested cluster configuration with the current one, and checks the change.
#pragma once

#include "coordinator/reconcile/change_plan.hpp"
#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

// Plans the request to apply `work.document.text`. Refuses an invalid text, and an `against` other
// than 0 that is not the current revision.
boost::asio::awaitable<Gated<ChangePlan>> plan_change(GateParts& parts, OperationRequest request,
                                                      Asker asker);

// These are the first and the last checks of settle_document(), which a preview repeats.
Gated<void> check_base(const GateParts& parts, const ChangePlan& plan, int against);
Gated<OperationRequest> settle_settings(const GateParts& parts, const ChangePlan& plan,
                                        OperationRequest request);

// Completes a request to apply `work.document.text` with its steps and the nodes that restart, or
// turns it into a scaling.
boost::asio::awaitable<Gated<OperationRequest>> settle_document(GateParts& parts,
                                                                OperationRequest request,
                                                                Asker asker);

// The removal of dynamic broker settings that were set by hand.
struct ResetPlan {
    ChangePlan plan;
    agent_api::DynamicSettings stored;
};
boost::asio::awaitable<Gated<ResetPlan>> plan_dynamic_reset(GateParts& parts,
                                                            std::vector<std::string> keys);

// Plans that reset, and checks its consent.
boost::asio::awaitable<Gated<OperationRequest>> settle_reset(GateParts& parts,
                                                             OperationRequest request);

}  // namespace ballast::coordinator
