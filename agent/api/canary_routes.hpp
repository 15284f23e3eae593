// The routes of the canary, which only brokers have.
#pragma once

#include <vector>

#include "agent/api/routes.hpp"

namespace ballast::agent {

std::vector<http::Route> canary_routes(ApiParts& parts);

}  // namespace ballast::agent
