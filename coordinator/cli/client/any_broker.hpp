// A question or a change that any broker takes.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <utility>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/cli/client/broker_agents.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// `ask(exchange, limit)` gives an awaitable Result<T>; of the first broker that answers. `limit` is
// that of each request. Errors: as broker_agents() and Exchange::ask().
template <class T, class Ask>
Result<T> ask_any_broker(const ClusterChoice& choice, Ask ask,
                         std::chrono::milliseconds limit = std::chrono::seconds{5}) {
    TRY(auto agents, broker_agents(choice));
    return ballast::ask_any_broker<T>(std::move(agents), std::move(ask), limit);
}

}  // namespace ballast::cli
