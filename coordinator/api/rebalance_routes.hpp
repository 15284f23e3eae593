// Replicas that go from broker to broker: planned, and made an operation.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <expected>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/api/routes.hpp"
#include "coordinator/operations/operation_book.hpp"

namespace ballast::coordinator {

// By all facts, for which it waits a few seconds.
boost::asio::awaitable<RebalancePlan> plan_rebalance_now(ApiParts& parts, RebalanceOptions options);

// Of a request's body, whose other members are those of all operations. Errors: invalid.
Result<RebalanceOptions> read_rebalance_options(const Json::Value& root);

// With the moves that it takes now, or why there are none.
boost::asio::awaitable<std::expected<OperationRequest, Refusal>> settle_rebalance(
    ApiParts& parts, OperationRequest wanted);

ApiOperation make_rebalance_plan_row(ApiParts& parts);

}  // namespace ballast::coordinator
