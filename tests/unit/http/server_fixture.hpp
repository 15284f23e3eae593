// A server with a few routes, and clients that talk to it byte by byte.
#pragma once

#include "common/http/server.hpp"

#include <gmock/gmock.h>
#include <sys/resource.h>
#include <unistd.h>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>

#include "common/http/envelope.hpp"
#include "common/net/pause.hpp"
#include "tests/unit/http/io_fixture.hpp"

namespace ballast::test {

namespace net = boost::asio;
using http::Request;
using http::Response;
using net::ip::tcp;
using ::testing::HasSubstr;
using ::testing::StartsWith;

inline net::awaitable<Response> ok(Request request) {
    co_return Response{.body = "{\"path\":\"" + request.path + "\"}"};
}

inline net::awaitable<Response> peer(Request request) {
    co_return Response{.body = request.peer.address};
}

inline net::awaitable<Response> answer_large(Request) {
    co_return Response{.body = std::string(std::size_t{17} << 20U, 'a')};
}

inline net::awaitable<Response> answer_never(Request) {
    net::steady_timer never(co_await net::this_coro::executor,
                            std::chrono::steady_clock::time_point::max());
    co_await never.async_wait(net::use_awaitable);
    co_return Response{};
}

class Server : public IoFixture {
  protected:
    static constexpr http::Role kAnyone = http::Role::none;
    static constexpr const char* kViewer = "Authorization: viewer\r\n";

    std::unique_ptr<http::Server> start(http::ServerOptions options = {}) {
        std::vector<http::Route> routes{
            {.method = "GET", .pattern = "/ok", .least = kAnyone, .handler = ok},
            {.method = "GET",
             .pattern = "/answer_large",
             .least = kAnyone,
             .handler = answer_large},
            {.method = "GET",
             .pattern = "/answer_never",
             .least = kAnyone,
             .handler = answer_never},
            {.method = "GET",
             .pattern = "/wait",
             .least = kAnyone,
             .handler = [this](const Request&) { return wait(); }},
            {.method = "POST", .pattern = "/post", .handler = ok},
            {.method = "GET",
             .pattern = "/vital",
             .least = kAnyone,
             .handler = ok,
             .is_vital = true},
            {.method = "GET",
             .pattern = "/until_gone",
             .least = kAnyone,
             .handler = [this](Request request) { return wait_for_hang_up(std::move(request)); },
             .notices_hang_up = true},
            {.method = "GET",
             .pattern = "/follow",
             .least = kAnyone,
             .handler = [this](const Request&,
                               http::BodyWriter& writer) { return follow(writer); }},
            {.method = "GET",
             .pattern = "/flood",
             .least = kAnyone,
             .handler = [this](const Request&, http::BodyWriter& writer) {
                 return flood(writer);
             }}};
        // A word takes the place of a certificate.
        http::Policy policy;
        policy.identify = [](std::string_view, const auto& headers, http::Peer peer) {
            peer.role = headers.contains("authorization") ? http::Role::viewer : http::Role::none;
            return peer;
        };
        return serve(http::Router(std::move(routes), std::move(policy)), options);
    }

    std::unique_ptr<http::Server> serve(http::Router router, http::ServerOptions options) {
        auto server = std::make_unique<http::Server>(
            context_.get_executor(), std::make_shared<http::Router>(std::move(router)), nullptr,
            options);
        EXPECT_TRUE(server->listen("127.0.0.1", 0));
        return server;
    }

    net::awaitable<Response> wait_for_hang_up(Request request) {
        waiting_ = true;
        while (!request.hang_up.stop_requested()) {
            co_await async_pause(std::chrono::milliseconds{1});
        }
        co_return Response{};
    }

    // Until go_on_ is cancelled.
    net::awaitable<Response> wait() {
        waiting_ = true;
        (void)co_await go_on_.async_wait(net::as_tuple(net::use_awaitable));
        co_return Response{.body = "waited"};
    }

    // Asks on the side; the answer comes to answer_.
    void ask(const http::Server& server, std::string target) {
        net::co_spawn(
            context_,
            http::request({"127.0.0.1", server.port()}, nullptr, {.target = std::move(target)},
                          kLong),
            [&](const std::exception_ptr&, Result<Response> got) { answer_ = std::move(got); });
    }

    // One line, then nothing until it is cancelled.
    net::awaitable<Result<void>> follow(http::BodyWriter& writer) {
        struct Flag {
            bool& flag;
            ~Flag() { flag = true; }
        } const at_end{stream_ended_};
        CO_TRY_VOID(co_await writer.write("one\n"));
        net::steady_timer never(co_await net::this_coro::executor,
                                std::chrono::steady_clock::time_point::max());
        co_await never.async_wait(net::use_awaitable);
        co_return Result<void>{};
    }

    net::awaitable<Result<void>> flood(http::BodyWriter& writer) {
        while (true) {
            auto written = co_await writer.write(std::string(1 << 20, 'a'));
            if (!written) {
                flood_error_ = written.error();
                co_return written;
            }
        }
    }

    tcp::socket connect(const http::Server& server, const char* from = "127.0.0.1") {
        tcp::socket socket(context_, tcp::endpoint(net::ip::make_address(from), 0));
        socket.connect({net::ip::make_address("127.0.0.1"), server.port()});
        return socket;
    }

    // A connection over which a request was answered, and which stays.
    tcp::socket connect_and_ask(const http::Server& server, const std::string& header = {},
                                const char* from = "127.0.0.1") {
        auto socket = connect(server, from);
        net::write(socket, net::buffer("GET /ok HTTP/1.1\r\nHost: h\r\n" + header + "\r\n"));
        std::string answer;
        std::optional<boost::system::error_code> end;
        net::async_read_until(
            socket, net::dynamic_buffer(answer), "}",
            [&](const boost::system::error_code& code, std::size_t) { end = code; });
        run_until([&] { return end.has_value(); });
        EXPECT_FALSE(*end);
        return socket;
    }

    // Whether the server has closed it.
    bool is_closed(tcp::socket& socket) {
        socket.non_blocking(true);
        char byte = 0;
        boost::system::error_code code;
        socket.receive(net::buffer(&byte, 1), 0, code);
        return code != net::error::would_block;
    }

    // What comes after `bytes` were sent until the server closes.
    std::string talk(tcp::socket& socket, std::string bytes) {
        net::write(socket, net::buffer(bytes));
        std::string answer;
        std::optional<boost::system::error_code> end;
        net::async_read(socket, net::dynamic_buffer(answer),
                        [&](const boost::system::error_code& code, std::size_t) { end = code; });
        run_until([&] { return end.has_value(); });
        EXPECT_EQ(*end, net::error::eof);
        return answer;
    }

    Result<Response> get(const http::Server& server, std::string target,
                         std::chrono::milliseconds limit = kLong) {
        return run(http::request({"127.0.0.1", server.port()}, nullptr,
                                 {.target = std::move(target)}, limit));
    }

    bool waiting_ = false;
    net::steady_timer go_on_{context_, std::chrono::steady_clock::time_point::max()};
    std::optional<Result<Response>> answer_;
    bool stream_ended_ = false;
    std::optional<Error> flood_error_;
};

}  // namespace ballast::test
