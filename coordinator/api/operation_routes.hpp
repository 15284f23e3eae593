// The API's rows for operations: begin, look, watch, steer.
#pragma once

#include <expected>
#include <vector>

#include "coordinator/api/document_routes.hpp"
#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

std::vector<ApiOperation> make_operation_rows(ApiParts& parts);

// Returns the text that a rollback of this operation applies. Errors: not_found, refused.
boost::asio::awaitable<Result<std::string>> configuration_before(ApiParts& parts, std::string id);
// A resumed upgrade passes this. Errors: refused, unreachable.
boost::asio::awaitable<Result<void>> check_upgrade_again(ApiParts& parts, std::string id);

// The body of GET /v1/journal.
boost::asio::awaitable<Json::Value> export_journal(ApiParts& parts);

http::Response refusal_response(const Refusal& refusal);

Parameter idempotency_header();

}  // namespace ballast::coordinator
