// Plans the operations that have stages.
#pragma once

#include <expected>
#include <functional>

#include "coordinator/api/routes.hpp"
#include "coordinator/reconcile/actions/action.hpp"

namespace ballast::coordinator {

// The answer of that row, for the request in `body`. Its preview lacks what cannot be undone.
boost::asio::awaitable<Result<api::StagedPlan>> staged_plan_answer(ApiParts& parts,
                                                                   OperationRequest wanted,
                                                                   std::string body);

ApiOperation make_staged_plan_row(ApiParts& parts);

}  // namespace ballast::coordinator
