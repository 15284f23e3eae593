// The documents that the cluster ran by.
#pragma once

#include <optional>
#include <vector>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_revision_rows(ApiParts& parts);

// All that is kept of one, with its text.
Json::Value to_json_value(const Revision& revision);

}  // namespace ballast::coordinator
