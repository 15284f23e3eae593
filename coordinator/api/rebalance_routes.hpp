// Replicas that go from broker to broker: planned, and made an operation.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstddef>
#include <expected>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/api/routes.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

// The size limit of a request that plans or starts a rebalance, which can contain a whole plan.
constexpr std::size_t kLargestRebalance = std::size_t{4} << 20U;

// Of a request's body, whose other members are those of all operations. Errors: invalid.
Result<RebalanceOptions> read_rebalance_options(const Json::Value& root);

// It has no preview. `log_dir` is the directory that the plan empties, if any.
boost::asio::awaitable<api::RebalancePlan> rebalance_answer(ApiParts& parts,
                                                            const RebalancePlan& plan,
                                                            std::string log_dir);

ApiOperation make_rebalance_plan_row(ApiParts& parts);

}  // namespace ballast::coordinator
