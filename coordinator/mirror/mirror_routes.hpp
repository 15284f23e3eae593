// The administrative requests about mirrors. Those that need the source have no route, because only
// the caller has its credentials.
#pragma once

#include "coordinator/admin/admin_route.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/mirror/switchover.hpp"

namespace ballast::mirror {

// They are served and called like admin_routes().
const std::vector<AdminRoute>& mirror_routes();

// Returns the members that the results of both switches have.
api::MirrorFailover outcome_message(const SwitchOutcome& outcome, const std::string& name);

}  // namespace ballast::mirror
