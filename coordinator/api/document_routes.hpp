// The cluster's document over the API: what it is, and what another one would mean.
#pragma once

#include <cstdint>
#include <expected>
#include <vector>

#include "coordinator/api/routes.hpp"
#include "coordinator/reconcile/gate/file_gate.hpp"

namespace ballast::coordinator {

// Answers with the schema Diff for a request to apply a configuration. It changes nothing.
boost::asio::awaitable<http::Response> diff_response(ApiParts& parts, FileParts file, Asker asker,
                                                     bool validates = true);

std::vector<ApiOperation> make_document_rows(ApiParts& parts);

}  // namespace ballast::coordinator
