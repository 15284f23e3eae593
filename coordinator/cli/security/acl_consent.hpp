// Sends a change of ACLs, with the consents that the user gives for it.
#pragma once

#include <json/value.h>

#include <string>
#include <vector>

#include "common/kafka/acls.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/config/confirm_change.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

struct AclRequest {
    std::string route;  // "acls" or "acls/remove"
    std::vector<kafka::Acl> acls;
    ConfirmFlags confirmed = {};
};

// Only its flag confirms that a resource is opened. A lockout can also be confirmed at a prompt.
// Errors: refused (LESS_SECURITY, NOT_CONFIRMED).
Result<void> confirm_acl_plan(const Json::Value& plan, ConfirmFlags confirmed, Terminal& terminal);

// Errors: as call_admin().
Result<Json::Value> plan_acl_change(const ClusterChoice& choice, const AclRequest& request);
// Errors: as call_admin() and confirm_acl_plan().
Result<Json::Value> make_acl_change(const ClusterChoice& choice, const AclRequest& request,
                                    Terminal& terminal);

}  // namespace ballast::cli
