// GET /v1/migration and its comparison of the metadata.
#pragma once

#include <expected>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

ApiOperation make_migration_row(ApiParts& parts);
ApiOperation make_comparison_row(ApiParts& parts);

}  // namespace ballast::coordinator
