// Plans and starts the operations that have stages.
#pragma once

#include <expected>
#include <functional>

#include "coordinator/api/routes.hpp"
#include "coordinator/reconcile/actions/action.hpp"

namespace ballast::coordinator {

// Runs the work on a worker thread. Errors: those of ApiParts::administer and of the platform.
boost::asio::awaitable<Result<void>> with_action_context(
    ApiParts& parts, std::function<void(const ActionContext&)> work);

// Completes the request with its goal and stages, which `body` describes. Or the refusal.
boost::asio::awaitable<std::expected<OperationRequest, http::Response>> settle_staged(
    ApiParts& parts, OperationRequest request, std::string body);

ApiOperation make_staged_plan_row(ApiParts& parts);

}  // namespace ballast::coordinator
