// Plans the operations that have stages.
#pragma once

#include <expected>
#include <functional>

#include "coordinator/api/routes.hpp"
#include "coordinator/reconcile/actions/action.hpp"

namespace ballast::coordinator {

ApiOperation make_staged_plan_row(ApiParts& parts);

}  // namespace ballast::coordinator
