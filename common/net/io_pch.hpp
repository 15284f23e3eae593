// Precompiled header of every target that uses Asio: what they all parse anyway.
#pragma once
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/experimental/awaitable_operators.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>

#include "common/agent_api/agent.hpp"
#include "common/base/pure_pch.hpp"
#include "common/kafka/connection.hpp"
#include "common/kafka/exchange.hpp"
#include "common/kafka/metadata.hpp"

// Never called: Asio's services and executors are instantiated here once, not in every source.
inline void ballast_precompile_asio(boost::asio::io_context& context) {
    boost::asio::steady_timer timer(context);
    boost::asio::ip::tcp::socket socket(timer.get_executor());
    timer.expires_after(std::chrono::seconds{1});
    boost::asio::co_spawn(context, timer.async_wait(boost::asio::use_awaitable),
                          [](const std::exception_ptr&) {});
}

// Never called either: it instantiates the coroutine frames and waits that most sources use.
inline boost::asio::awaitable<ballast::Result<void>> ballast_precompile_coroutine(
    boost::asio::awaitable<void> first, boost::asio::awaitable<bool> second,
    boost::asio::awaitable<ballast::Result<void>> third,
    boost::asio::awaitable<ballast::Result<std::string>> fourth) {
    boost::asio::steady_timer timer(co_await boost::asio::this_coro::executor);
    co_await timer.async_wait(boost::asio::use_awaitable);
    co_await timer.async_wait(boost::asio::as_tuple(boost::asio::use_awaitable));
    co_await boost::asio::post(timer.get_executor(), boost::asio::use_awaitable);
    co_await boost::asio::co_spawn(timer.get_executor(), std::move(first),
                                   boost::asio::use_awaitable);
    co_await std::move(second);
    CO_TRY_VOID(co_await std::move(fourth));
    co_return co_await std::move(third);
}
