// The checks that run before the handler of every route.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "coordinator/admin/api_operation.hpp"
#include "coordinator/api/routes.hpp"

namespace ballast::coordinator {

// The answer while the coordinator has no view of the cluster.
http::Response no_view();

// Makes the route refuse an invalid query, and a browser session if it has a `session_refusal`.
// A replaced coordinator only reports its health, and a stream ends with its token or session.
// `parts` must outlive the route.
void guard_route(ApiOperation& operation, const ApiParts& parts);

boost::asio::awaitable<http::Response> answer_now(http::Response response);

// Refuses a browser session if this cluster configuration contains a literal secret.
Result<void> check_may_read(const Access& access, const http::Request& request,
                            const std::string& configuration);

}  // namespace ballast::coordinator
