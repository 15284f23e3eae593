// The routes that common/agent_api/quorum_recovery.hpp describes.
#pragma once

#include <vector>

#include "agent/api/routes.hpp"

namespace ballast::agent {

std::vector<http::Route> quorum_recovery_routes(ApiParts& parts);

}  // namespace ballast::agent
