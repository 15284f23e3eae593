// The part of `node replace` for a node whose KRaft metadata log is damaged, or has missed a
// recovery of the quorum.
#pragma once

#include <string>

#include "coordinator/reconcile/actions/action.hpp"

namespace ballast::coordinator {

struct LossConsent {
    bool is_given = false;
    std::string loss_id;  // of the plan that was confirmed; empty: whatever is lost now
};

// Returns false if the node's metadata log can stay. Errors: refused (NOT_SAFE).
Result<bool> plan_metadata_replacement(const ActionContext& context, const NodeIdentity& node,
                                       bool votes, const LossConsent& consent, Prepared& prepared);

Result<ActionReport> move_metadata_aside(const ActionContext& context, const Operation& operation,
                                         const Action& action);

}  // namespace ballast::coordinator
