// The routes that verify a broker's copy of a partition, and have its next start set it aside.
#pragma once

#include "agent/api/routes.hpp"

namespace ballast::agent {

std::vector<http::Route> replica_routes(ApiParts& parts);

}  // namespace ballast::agent
