// GET /v1/dynamic-settings lists the stored dynamic broker settings. POST changes them now, or with
// `command`, during the restart with that ID.
#pragma once

#include "agent/api/routes.hpp"

namespace ballast::agent {

std::vector<http::Route> dynamic_settings_routes(ApiParts& parts);

}  // namespace ballast::agent
