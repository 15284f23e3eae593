// Replicas that go from broker to broker: planned, and made an operation.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <expected>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/api/routes.hpp"
#include "coordinator/operations/operation_book.hpp"

namespace ballast::coordinator {

// Of a request's body, whose other members are those of all operations. Errors: invalid.
Result<RebalanceOptions> read_rebalance_options(const Json::Value& root);

ApiOperation make_rebalance_plan_row(ApiParts& parts);

}  // namespace ballast::coordinator
