// GET /v1/migration, and what a request for a migration comes to.
#pragma once

#include <expected>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

ApiOperation make_migration_row(ApiParts& parts);

// With the documents of its phases.
boost::asio::awaitable<std::expected<OperationRequest, Refusal>> settle_migration(
    ApiParts& parts, OperationRequest request);

}  // namespace ballast::coordinator
