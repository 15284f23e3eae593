// The cluster's document over the API: what it is, and what another one would mean.
#pragma once

#include <cstdint>
#include <expected>
#include <vector>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_document_rows(ApiParts& parts);

}  // namespace ballast::coordinator
