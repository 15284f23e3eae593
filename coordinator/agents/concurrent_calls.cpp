#include "coordinator/agents/concurrent_calls.hpp"

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/experimental/parallel_group.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace ballast::coordinator {

namespace net = boost::asio;

net::awaitable<void> run_concurrently(std::vector<net::awaitable<void>> calls) {
    const auto executor = co_await net::this_coro::executor;
    std::vector<decltype(net::co_spawn(executor, net::awaitable<void>(), net::deferred))> group;
    group.reserve(calls.size());
    for (auto& call : calls) {
        group.push_back(net::co_spawn(executor, std::move(call), net::deferred));
    }
    if (!group.empty()) {
        co_await net::experimental::make_parallel_group(std::move(group))
            .async_wait(net::experimental::wait_for_all(), net::as_tuple(net::use_awaitable));
    }
}

}  // namespace ballast::coordinator
