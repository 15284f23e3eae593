// The coordinator's event log, alone or merged with the events of the nodes.
#pragma once

#include <vector>

#include "coordinator/admin/admin_route.hpp"

namespace ballast {

// `since`, `level` and `tail`, which every route for logs or events takes.
std::vector<coordinator::Parameter> log_parameters(int most_tail, const char* tail_description);

std::vector<AdminRoute> event_routes();

}  // namespace ballast
