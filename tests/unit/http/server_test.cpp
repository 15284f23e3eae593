#include "tests/unit/http/server_fixture.hpp"

namespace ballast::test {
namespace {

TEST_F(Server, AnswersAndSurvivesBadClients) {
    const auto server = start();
    EXPECT_EQ(get(*server, "/ok")->body, "{\"path\":\"/ok\"}");
    EXPECT_EQ(get(*server, "/none")->status, 404);
    auto socket = connect(*server);
    EXPECT_THAT(talk(socket, "\x16\x03\x01rubbish\r\n\r\n"), StartsWith("HTTP/1.1 400 "));
    EXPECT_EQ(get(*server, "/ok")->status, 200);
    run_until([&] { return server->connections() == 0; });
}

TEST_F(Server, SlowHeaderIsToldAndClosed) {
    const auto server = start({.header = std::chrono::milliseconds(50)});
    auto socket = connect(*server);
    EXPECT_THAT(talk(socket, "GET /ok HTTP/1.1\r\nHost"), StartsWith("HTTP/1.1 408 "));
}

TEST_F(Server, SlowBodyIsToldAndClosed) {
    const auto server = start({.body = std::chrono::milliseconds(50)});
    auto socket = connect(*server);
    EXPECT_THAT(talk(socket,
                     "GET /ok HTTP/1.1\r\nHost: h\r\nContent-Type: application/json\r\n"
                     "Content-Length: 9\r\n\r\n{"),
                StartsWith("HTTP/1.1 408 "));
}

TEST_F(Server, NobodyChangesAnythingInClear) {
    const auto server = start();
    const auto result =
        run(http::request({"127.0.0.1", server->port()}, nullptr,
                          {.method = "POST", .target = "/post", .body = "{}"}, kLong));
    EXPECT_EQ(result->status, 401);
}

TEST_F(Server, SilentAndIdleConnectionsAreClosed) {
    const auto server =
        start({.header = std::chrono::milliseconds(50), .idle = std::chrono::milliseconds(50)});
    auto silent = connect(*server);
    EXPECT_EQ(talk(silent, ""), "");
    auto idle = connect(*server);
    EXPECT_THAT(talk(idle, "GET /ok HTTP/1.1\r\nHost: h\r\n\r\n"), StartsWith("HTTP/1.1 200 "));
}

TEST_F(Server, ConnectionsAreCapped) {
    const auto server = start({.connections = 2});
    auto first = connect_and_ask(*server, kViewer);
    auto second = connect_and_ask(*server, kViewer);
    const auto third = get(*server, "/ok");
    ASSERT_TRUE(third);
    EXPECT_EQ(third->status, 503);
    EXPECT_EQ(http::to_error(*third).code, http::kBusy);
    run_until([&] { return server->connections() == 2; });
    first.close();
    run_until([&] { return server->connections() == 1; });
    EXPECT_EQ(get(*server, "/ok")->status, 200);
}

TEST_F(Server, AVitalRouteIsAnsweredWithoutRoom) {
    const auto server = start({.connections = 1});
    auto first = connect_and_ask(*server, kViewer);
    EXPECT_EQ(get(*server, "/vital").value().status, 200);
    auto other = connect(*server);
    EXPECT_THAT(talk(other, "GET /ok HTTP/1.1\r\nHost: h\r\n\r\n"), HasSubstr("Retry-After: 1"));
    EXPECT_FALSE(is_closed(first));
}

TEST_F(Server, AnIdleConnectionMakesRoomAndABusyOneDoesNot) {
    const auto server = start({.connections = 1, .idle_yields = {}});
    auto idle = connect_and_ask(*server, kViewer);
    auto busy = connect(*server);
    net::write(busy,
               net::buffer(std::string("GET /wait HTTP/1.1\r\nHost: h\r\n") + kViewer + "\r\n"));
    run_until([&] { return waiting_; });
    EXPECT_TRUE(is_closed(idle));
    EXPECT_EQ(get(*server, "/ok").value().status, 503);
}

TEST_F(Server, ANewcomerThatLosesItsPlaceStillGetsAResponse) {
    const auto server = start({.connections = 1, .newcomer = kLong});
    auto late = connect(*server);
    run_until([&] { return server->connections() == 1; });
    auto viewer = connect_and_ask(*server, kViewer);
    EXPECT_THAT(talk(late, "GET /vital HTTP/1.1\r\nHost: h\r\n\r\n"), StartsWith("HTTP/1.1 200 "));
    EXPECT_FALSE(is_closed(viewer));
}

TEST_F(Server, SlowReadersHoldOnlyLimitedMemory) {
    const auto server = start({.held_bytes = 1});
    const std::string request =
        "GET /answer_large HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    auto slow = connect(*server);
    net::write(slow, net::buffer(request));
    run_until([&] { return slow.available() > 0; });
    auto second = connect(*server);
    EXPECT_THAT(talk(second, request).substr(0, 20), StartsWith("HTTP/1.1 503 "));
    EXPECT_EQ(get(*server, "/ok").value().status, 200);
    slow.close();
    run_until([&] { return server->connections() == 0; });
    auto third = connect(*server);
    EXPECT_THAT(talk(third, request).substr(0, 20), StartsWith("HTTP/1.1 200 "));
}

TEST_F(Server, AHandlerLearnsThatItsClientHasHungUp) {
    const auto server = start();
    auto client = connect(*server);
    net::write(client, net::buffer(std::string("GET /until_gone HTTP/1.1\r\nHost: h\r\n\r\n")));
    run_until([&] { return waiting_; });
    EXPECT_EQ(server->connections(), 1U);
    client.close();
    run_until([&] { return server->connections() == 0; });
}

TEST_F(Server, SilentConnectionsWithoutRoomAreBoundedAndHideNoRefusal) {
    const auto server = start({.connections = 1});
    auto first = connect_and_ask(*server, kViewer);
    std::vector<decltype(connect(*server))> silent;
    silent.reserve(70);
    for (int i = 0; i < 70; ++i) {
        silent.push_back(connect(*server));
    }
    EXPECT_EQ(get(*server, "/ok").value().status, 503);
    EXPECT_LE(server->connections(), 65U);
    EXPECT_TRUE(is_closed(silent.front()));
    EXPECT_FALSE(is_closed(first));
}

TEST_F(Server, AnAddressThatIsTakenIsAnError) {
    const auto server = start();
    http::Server second(context_.get_executor(),
                        std::make_shared<http::Router>(std::vector<http::Route>{}), nullptr);
    const auto taken = second.listen("127.0.0.1", server->port());
    ASSERT_FALSE(taken);
    EXPECT_EQ(taken.error().kind, ErrorKind::io);
    EXPECT_THAT(taken.error().message, HasSubstr("127.0.0.1:"));
    EXPECT_EQ(second.listen("127.0.0.256", 0).error().kind, ErrorKind::invalid);
}

TEST_F(Server, ThatIsFoundByANameListensOnAllAddresses) {
    http::Server server(
        context_.get_executor(),
        std::make_shared<http::Router>(std::vector<http::Route>{
            {.method = "GET", .pattern = "/peer", .least = kAnyone, .handler = peer}}),
        nullptr);
    ASSERT_TRUE(server.listen("kafka-0.example", 0));
    const auto ask = [&](const std::string& address) {
        return run(http::request({address, server.port()}, nullptr, {.target = "/peer"}, kLong));
    };
    for (const auto* address : {"127.0.0.1", "127.78.0.9", "localhost"}) {
        const auto answer = ask(address);
        ASSERT_TRUE(answer) << answer.error().message;
        EXPECT_EQ(answer->status, 200) << address;
    }
    EXPECT_EQ(ask("127.0.0.1")->body, "127.0.0.1") << "not as an address of IPv6";
    boost::system::error_code code;
    if (tcp::acceptor(context_).open(tcp::v6(), code); !code) {
        EXPECT_EQ(ask("::1")->body, "::1");
    }
}

TEST_F(Server, OnePeerDoesNotTakeAllConnections) {
    const auto server = start({.connections = 4, .connections_per_address = 2});
    auto first = connect_and_ask(*server, kViewer);
    auto second = connect_and_ask(*server, kViewer);
    const auto third = get(*server, "/ok");
    ASSERT_TRUE(third);
    EXPECT_EQ(third->status, 503);
    auto other = connect(*server, "127.0.0.2");
    EXPECT_THAT(talk(other, "GET /ok HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n"),
                StartsWith("HTTP/1.1 200 "));
    first.close();
    run_until([&] { return server->connections() == 1; });
    EXPECT_EQ(get(*server, "/ok")->status, 200);
}

TEST_F(Server, WhoShowsNoRoleKeepsNobodyOut) {
    const auto server = start({.connections_per_address = 3});
    auto viewer = connect_and_ask(*server, kViewer);
    auto silent = connect(*server);
    run_until([&] { return server->connections() == 2; });
    auto nobody = connect_and_ask(*server);  // it got an answer that is for all
    auto next = connect_and_ask(*server, kViewer);
    EXPECT_TRUE(is_closed(silent)) << "the oldest";
    EXPECT_FALSE(is_closed(nobody));
    auto last = connect_and_ask(*server, kViewer);
    EXPECT_TRUE(is_closed(nobody));
    EXPECT_FALSE(is_closed(viewer));
    EXPECT_FALSE(is_closed(next));
    EXPECT_EQ(server->connections(), 3U);
    EXPECT_EQ(get(*server, "/ok").value().status, 503) << "all that are left have a role";
}

TEST_F(Server, OnePeersSilenceIsNotPaidForByAnother) {
    const auto server = start({.connections = 3, .connections_per_address = 2});
    auto other = connect(*server, "127.0.0.2");
    run_until([&] { return server->connections() == 1; });
    auto first = connect_and_ask(*server, kViewer);
    auto second = connect(*server);
    run_until([&] { return server->connections() == 3; });
    EXPECT_TRUE(get(*server, "/ok"));
    EXPECT_TRUE(is_closed(second));
    EXPECT_FALSE(is_closed(other));
}

TEST_F(Server, OnAPortThatIsOpenToAllARequestIsEnough) {
    const auto server =
        serve(http::Router({{.method = "GET", .pattern = "/ok", .least = kAnyone, .handler = ok}}),
              {.connections = 2});
    auto silent = connect(*server);
    run_until([&] { return server->connections() == 1; });
    auto first = connect_and_ask(*server);
    auto second = connect_and_ask(*server);
    EXPECT_TRUE(is_closed(silent));
    EXPECT_EQ(get(*server, "/ok").value().status, 503);
    EXPECT_FALSE(is_closed(first));
    EXPECT_FALSE(is_closed(second));
}

TEST_F(Server, ShortageOfDescriptorsIsWaitedOut) {
    const auto server = start();
    {
        // Once without a shortage: UBSan remembers the types it has seen, and needs descriptors of
        // its own to look at new ones.
        const auto first = connect(*server);
        run_until([&] { return server->connections() == 1; });
    }
    run_until([&] { return server->connections() == 0; });
    auto socket = connect(*server);
    rlimit before{};
    ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &before), 0);
    const int next = ::dup(socket.native_handle());  // the lowest that is free
    ::close(next);
    const rlimit none_left{static_cast<rlim_t>(next), before.rlim_max};
    ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &none_left), 0);
    context_.restart();
    context_.poll();
    EXPECT_EQ(server->connections(), 0U);
    ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &before), 0);
    run_until([&] { return server->connections() == 1; });
}

TEST_F(Server, StopLetsHandlersFinish) {
    const auto server = start();
    ask(*server, "/wait");
    auto idle = connect(*server);
    run_until([&] { return waiting_ && server->connections() == 2; });
    server->stop();
    run_until([&] { return server->connections() == 1; });  // the idle one is gone
    const auto late = get(*server, "/ok");
    ASSERT_FALSE(late);
    EXPECT_EQ(late.error().code, "CONNECTION_REFUSED");
    EXPECT_FALSE(answer_.has_value());
    go_on_.cancel();
    run_until([&] { return answer_.has_value() && server->connections() == 0; });
    ASSERT_TRUE(*answer_) << answer_->error().message;
    EXPECT_EQ((*answer_)->body, "waited");
    // Nothing is left that would keep the event loop alive for the rest of the limit.
    context_.restart();
    context_.poll();
    EXPECT_TRUE(context_.stopped());
}

TEST_F(Server, StopCancelsHandlersThatTakeTooLong) {
    const auto server = start({.stop = std::chrono::milliseconds(50)});
    ask(*server, "/answer_never");
    auto silent = connect(*server);
    run_until([&] { return server->connections() == 2; });
    server->stop();
    server->stop();  // twice is once
    run_until([&] { return answer_.has_value() && server->connections() == 0; });
    EXPECT_EQ(answer_->error().kind, ErrorKind::unreachable);
}

TEST_F(Server, DestructionDoesNotWaitForHandlers) {
    auto server = start({.stop = std::chrono::hours(1)});
    ask(*server, "/answer_never");
    run_until([&] { return server->connections() == 1; });
    server->stop();
    server.reset();
    run_until([&] { return answer_.has_value(); });
    EXPECT_EQ(answer_->error().kind, ErrorKind::unreachable);
}

TEST_F(Server, StreamEndsWhenTheClientGoes) {
    const auto server = start();
    std::string got;
    // The client's own limit makes it leave.
    const auto result = run(http::stream(
        {"127.0.0.1", server->port()}, nullptr, {.target = "/follow"},
        [&](std::string_view piece) { got += piece; }, std::chrono::milliseconds(100)));
    EXPECT_EQ(got, "one\n");
    EXPECT_EQ(result.error().kind, ErrorKind::timed_out);
    run_until([&] { return stream_ended_ && server->connections() == 0; });
}

TEST_F(Server, StreamEndsWhenTheServerStops) {
    const auto server = start();
    std::optional<Result<Response>> end;
    net::co_spawn(context_,
                  http::stream(
                      {"127.0.0.1", server->port()}, nullptr, {.target = "/follow"},
                      [&](std::string_view) { server->stop(); }, kLong),
                  [&](const std::exception_ptr&, Result<Response> result) { end = result; });
    run_until([&] { return end.has_value() && stream_ended_; });
    EXPECT_EQ(end->error().kind, ErrorKind::unreachable);
    EXPECT_THAT(end->error().message, HasSubstr("127.0.0.1:"));
}

TEST_F(Server, WritesToAClientThatDoesNotReadEnd) {
    const auto server = start({.write = std::chrono::milliseconds(100)});
    auto socket = connect(*server);
    net::write(socket, net::buffer(std::string("GET /flood HTTP/1.1\r\nHost: h\r\n\r\n")));
    run_until([&] { return flood_error_.has_value() && server->connections() == 0; });
    EXPECT_EQ(flood_error_->kind, ErrorKind::timed_out);
}

TEST_F(Server, ClientErrorsSayToWhom) {
    const auto server = start();
    const auto slow = get(*server, "/answer_never", std::chrono::milliseconds(50));
    EXPECT_EQ(slow.error().kind, ErrorKind::timed_out);
    EXPECT_THAT(slow.error().message, HasSubstr("127.0.0.1:"));
    EXPECT_EQ(get(*server, "/answer_large").error().kind, ErrorKind::invalid);
    const auto bad =
        run(http::request({"127.0.0.256", 1}, nullptr, {.target = "/"}, std::chrono::seconds(1)));
    EXPECT_EQ(bad.error().kind, ErrorKind::invalid);
}

}  // namespace
}  // namespace ballast::test
