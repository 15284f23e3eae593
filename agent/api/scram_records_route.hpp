// Tells the coordinator which SCRAM credentials the node's copy of the metadata log has.
#pragma once

#include "agent/api/routes.hpp"

namespace ballast::agent {

// The answer has hashes of passwords, so a viewer may not read it.
http::Route scram_records_route(ApiParts& parts);

}  // namespace ballast::agent
