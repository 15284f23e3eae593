// Reads the state of this cluster's mirrors for `health` and the metrics.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>

#include "coordinator/reconcile/gate/gate.hpp"
#include "coordinator/usage/usage.hpp"

namespace ballast::coordinator {

// `parts` and `usage` outlive the task.
boost::asio::awaitable<void> keep_mirrors(boost::asio::io_context& loop, const GateParts& parts,
                                          Usage& usage,
                                          std::function<void(std::vector<Notice>)> set_notices);

}  // namespace ballast::coordinator
