// The document of the API, OpenAPI 3.1, out of the table of its routes.
#pragma once

#include <json/forwards.h>

#include <string>
#include <vector>

#include "coordinator/admin/api_operation.hpp"

namespace ballast::coordinator {

// `cookie` is the name of a session's.
Json::Value make_openapi(const std::vector<ApiOperation>& operations, const std::string& version,
                         const std::string& cookie);

}  // namespace ballast::coordinator
