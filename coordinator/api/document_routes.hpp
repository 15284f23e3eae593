// The cluster's document over the API: what it is, and what another one would mean.
#pragma once

#include <cstdint>
#include <expected>
#include <vector>

#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

// Answers with the schema Diff for a request to apply a configuration. It changes nothing.
boost::asio::awaitable<http::Response> diff_response(ApiParts& parts, OperationRequest request,
                                                     Asker asker);

std::vector<ApiOperation> make_document_rows(ApiParts& parts);

}  // namespace ballast::coordinator
