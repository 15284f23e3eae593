// The routes that start, show and cancel a measurement of the load of each client.
#pragma once

#include <vector>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

// Returns the refusal if the cluster has no agents, or Kafka does not answer.
std::optional<http::Response> refuse_measuring(const ClusterView* view);

std::vector<ApiOperation> make_client_load_rows(ApiParts& parts);

}  // namespace ballast::coordinator
