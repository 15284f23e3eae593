// The routes that return what the coordinator has measured. They never wait for a broker.
#pragma once

#include <string>
#include <vector>
#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_usage_rows(ApiParts& parts);

// The lag metrics, with those that tell how the reading went.
std::string consumer_metrics(const LagReading& reading);

}  // namespace ballast::coordinator
