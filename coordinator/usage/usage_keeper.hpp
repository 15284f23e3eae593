// The background tasks that measure the cluster's use. They only read.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include "coordinator/reconcile/gate/gate.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"
#include "coordinator/usage/usage.hpp"

namespace ballast::coordinator {

// `parts` and `usage` outlive the tasks.
boost::asio::awaitable<void> keep_lag(boost::asio::io_context& loop, const GateParts& parts,
                                      Usage& usage, UpkeepParts upkeep);
// Examines the partitions of the brokers whose gauges suspect a late transaction.
boost::asio::awaitable<void> keep_late_transactions(
    boost::asio::io_context& loop, const GateParts& parts,
    std::function<void(std::vector<Notice>)> set_notices);
boost::asio::awaitable<void> keep_load_history(const GateParts& parts, Usage& usage);
boost::asio::awaitable<void> keep_topic_use(const GateParts& parts, Usage& usage);

}  // namespace ballast::coordinator
