#include "common/net/blocking.hpp"

#include <gtest/gtest.h>

#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/system/system_error.hpp>
#include <future>
#include <stdexcept>
#include <thread>

#include "tests/unit/http/io_fixture.hpp"

namespace ballast::test {
namespace {

namespace net = boost::asio;
using net::ip::tcp;

class Blocking : public IoFixture {
  protected:
    // Until all that was given to the pool before has begun; it has a thread that is free.
    void let_pool_catch_up() {
        std::promise<void> reached;
        net::post(pool_, [&] { reached.set_value(); });
        reached.get_future().wait();
    }

    net::thread_pool pool_{2};
};

net::awaitable<std::thread::id> where_it_runs(net::thread_pool& pool) {
    const auto before = std::this_thread::get_id();
    const auto there = co_await run_blocking(pool, [] { return std::this_thread::get_id(); });
    EXPECT_EQ(std::this_thread::get_id(), before);
    co_return there;
}

TEST_F(Blocking, RunsElsewhereAndGoesOnWhereItWas) {
    EXPECT_NE(run(where_it_runs(pool_)), std::this_thread::get_id());
}

TEST_F(Blocking, AResultDoesNotWaitForTheRestOfTheQueue) {
    net::thread_pool one(1);
    std::promise<void> queued;
    std::promise<void> go_on;
    bool has_result = false;
    net::co_spawn(context_, run_blocking(one, [&] { queued.get_future().wait(); }),
                  [&](const std::exception_ptr&) { has_result = true; });
    context_.restart();
    context_.poll();
    net::post(one, [&] { go_on.get_future().wait(); });
    queued.set_value();
    run_until([&] { return has_result; });
    go_on.set_value();
    one.join();
    EXPECT_TRUE(has_result);
}

TEST_F(Blocking, WhatTheWorkThrowsComesToItsCaller) {
    std::exception_ptr thrown;
    net::co_spawn(context_,
                  run_blocking(pool_, []() -> int { throw std::runtime_error("broken"); }),
                  [&](const std::exception_ptr& e, int) { thrown = e; });
    run_until([&] { return thrown != nullptr; });
    EXPECT_THROW(std::rethrow_exception(thrown), std::runtime_error);
}

struct Call {
    std::promise<void> begun;
    std::promise<void> go_on;
    bool worked = false;
    bool went_on = false;
    std::exception_ptr end;
};

net::awaitable<void> work_and_go_on(net::thread_pool& pool, Call& call) {
    call.worked = co_await run_blocking(pool, [&call] {
        call.begun.set_value();
        call.go_on.get_future().wait();
        return true;
    });
    co_await net::post(net::use_awaitable);
    call.went_on = true;
}

// The caller is cancelled while the pool works: the work ends in peace, then the caller does.
TEST_F(Blocking, ACancellationStaysWithTheCaller) {
    for (int i = 0; i < 100; ++i) {
        Call call;
        net::cancellation_signal cancel;
        net::co_spawn(
            context_, work_and_go_on(pool_, call),
            net::bind_cancellation_slot(
                cancel.slot(), [&](const std::exception_ptr& thrown) { call.end = thrown; }));
        context_.restart();
        context_.poll();
        call.begun.get_future().wait();
        cancel.emit(net::cancellation_type::terminal);
        let_pool_catch_up();
        call.go_on.set_value();
        run_until([&] { return call.end != nullptr; });
        EXPECT_TRUE(call.worked);
        EXPECT_FALSE(call.went_on);
        EXPECT_THROW(std::rethrow_exception(call.end), boost::system::system_error);
    }
}

// A stream whose next chunk comes from the pool, as that of a log does.
class StreamFromPool : public Blocking {
  protected:
    StreamFromPool() {
        std::vector<http::Route> routes{
            {.method = "GET",
             .pattern = "/log",
             .least = http::Role::none,
             .handler = [this](const http::Request&, http::BodyWriter& body) {
                 return send(body);
             }}};
        server_ = std::make_unique<http::Server>(
            context_.get_executor(), std::make_shared<http::Router>(std::move(routes)), nullptr);
        EXPECT_TRUE(server_->listen("127.0.0.1", 0));
    }

    net::awaitable<Result<void>> send(http::BodyWriter& body) {
        CO_TRY_VOID(co_await body.write("one\n"));
        cancelled_ = co_await net::this_coro::cancellation_state;
        CO_TRY_VOID(co_await run_blocking(pool_, [go_on = go_on_.get_future().share()] {
            go_on.wait();
            return Result<void>{};
        }));
        co_return co_await body.write("two\n");
    }

    std::promise<void> go_on_;
    net::cancellation_state cancelled_;
    std::unique_ptr<http::Server> server_;
};

TEST_F(StreamFromPool, OutlivesAClientThatGoesAfterTheFirstChunk) {
    for (int i = 0; i < 100; ++i) {
        go_on_ = {};
        cancelled_ = {};
        tcp::socket client(context_);
        client.connect({net::ip::make_address("127.0.0.1"), server_->port()});
        client.send(net::buffer(std::string("GET /log HTTP/1.1\r\nHost: h\r\n\r\n")));
        std::string got(1024, '\0');
        bool has_chunk = false;
        client.async_receive(net::buffer(got), [&](const boost::system::error_code& code,
                                                   std::size_t) { has_chunk = !code; });
        run_until([&] { return has_chunk; });
        client.close();
        run_until([&] { return cancelled_.cancelled() != net::cancellation_type::none; });
        let_pool_catch_up();
        go_on_.set_value();
        run_until([&] { return server_->connections() == 0; });
    }
}

}  // namespace
}  // namespace ballast::test
