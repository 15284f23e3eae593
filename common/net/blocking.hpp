// Work on other threads. The caller's coroutine goes on where it was, once the work has ended: what
// the work refers to may be the caller's. A cancellation stays with the caller, who ends at its
// next co_await. On the other thread it would race with the work, and what it throws there nobody
// catches.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <future>
#include <type_traits>
#include <utility>

namespace ballast {

// Runs a coroutine on the executor of another thread. It has deadlines of its own.
template <class T>
boost::asio::awaitable<T> run_on(boost::asio::any_io_executor thread,
                                 boost::asio::awaitable<T> work) {
    namespace net = boost::asio;
    co_return co_await net::co_spawn(
        thread, std::move(work),
        net::bind_cancellation_slot(net::cancellation_slot(), net::use_awaitable));
}

// Runs what blocks on one of the pool's threads. With co_spawn(), the result would have to wait
// behind the rest of the pool's queue.
template <class Work>
boost::asio::awaitable<std::invoke_result_t<Work>> run_blocking(boost::asio::thread_pool& pool,
                                                                Work work) {
    namespace net = boost::asio;
    std::packaged_task<std::invoke_result_t<Work>()> task(std::move(work));
    auto result = task.get_future();
    const auto home = co_await net::this_coro::executor;
    const auto start = [&](auto resume) {
        net::post(pool, [&task, guard = net::make_work_guard(home),
                         resume = std::move(resume)]() mutable {
            task();
            net::post(guard.get_executor(), std::move(resume));
        });
    };
    co_await net::async_initiate<const net::use_awaitable_t<>&, void()>(start, net::use_awaitable);
    co_return result.get();
}

}  // namespace ballast
