#include "coordinator/api/access.hpp"

#include <gmock/gmock.h>

#include "common/base/bytes.hpp"
#include "coordinator/api/session_file.hpp"
#include "tests/unit/coordinator_api/api_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using http::Role;
using ::testing::HasSubstr;

// "a=b" out of "a=b; Path=/; ...".
std::string cookie_in(const http::Response& response) {
    for (const auto& [name, value] : response.headers) {
        if (name == "Set-Cookie") {
            return value.substr(0, value.find(';'));
        }
    }
    return {};
}

// What the page finds behind its address.
std::string page_secret_in(const http::Response& response) {
    constexpr std::string_view kBefore = "url=/#ballast_session=";
    const auto at = response.body.find(kBefore);
    return at == std::string::npos ? "" : response.body.substr(at + kBefore.size(), 64);
}

class Session : public ::testing::Test {
  protected:
    std::string make_link(const std::string& token = kOperatorToken) {
        const auto made = api.call("POST", "/v1/login-links", Ask::with_token(token));
        EXPECT_EQ(made.status, 201) << made.body;
        const auto path = json(made)["path"].asString();
        EXPECT_THAT(path, ::testing::StartsWith("/login?once="));
        return path.substr(path.find('=') + 1);
    }
    http::Response open(const std::string& link) {
        Ask ask;
        ask.query["once"] = link;
        return api.call("GET", "/login", ask);
    }
    Ask with_cookie(const std::string& cookie) {
        Ask ask;
        ask.headers["cookie"] = "other=1; " + cookie;
        return ask;
    }
    Ask from_page(const http::Response& login) {
        auto ask = with_cookie(cookie_in(login));
        ask.headers["x-ballast"] = page_secret_in(login);
        return ask;
    }
    Role role_after_restart(const Ask& ask) {
        Access access(&api.tokens, api.clock, {.hosts = {}, .sessions = api.folder.sessions()});
        return access.identify("GET", ask.headers, {})->role;
    }
    // Runs `change` after the first piece of the event stream, and reads at most two pieces.
    std::size_t pieces_streamed(const Ask& ask, std::function<void()> change) {
        const auto routes = make_routes(api.parts);
        const auto route = std::ranges::find(routes, "/v1/events", &http::Route::pattern);
        CollectedBody body;
        body.full = 2;
        body.on_write = std::move(change);
        const http::Request request{
            .method = "GET",
            .headers = ask.headers,
            .peer = *api.access.identify("GET", ask.headers, ask.connection)};
        boost::asio::io_context loop;
        boost::asio::co_spawn(
            loop, std::get<http::StreamHandler>(route->handler)(request, body),
            [](const std::exception_ptr& failure, const Result<void>&) { EXPECT_FALSE(failure); });
        loop.run();
        return body.pieces.size();
    }
    Api api;
};

TEST_F(Session, ReadsRecordsOnlyIfAnOperatorAskedForThat) {
    auto ask = Ask::as_viewer();
    ask.query["read_records"] = "true";
    EXPECT_EQ(api.call("POST", "/v1/login-links", ask).status, 403);
    ask.headers = Ask::with_token(kOperatorToken).headers;
    const auto path = json(api.call("POST", "/v1/login-links", ask))["path"].asString();
    const auto reads = [&](const std::string& link) {
        return api.access.identify("GET", from_page(open(link)).headers, {})->reads_records;
    };
    EXPECT_TRUE(reads(path.substr(path.find('=') + 1)));
    EXPECT_FALSE(reads(make_link()));
}

TEST(AccessOf, EachRouteIsRefusedWithoutATokenACertificateOrALogin) {
    Api api;
    for (const auto& operation : make_api_operations(api.parts)) {
        const auto& route = operation.route;
        // The handlers for hosts check a join token or a host certificate themselves. A renewed
        // certificate is public.
        const bool for_hosts = route.pattern == "/v1/join" ||
                               route.pattern.starts_with("/v1/host/") ||
                               operation.id == "getRenewedCertificate";
        const bool open = for_hosts || route.pattern == "/healthz";
        const int served = operation.id == "changeOwnMaintenance" ? 400 : for_hosts ? 502 : 200;
        const auto status = api.call(route.method, route.pattern, {}).status;
        EXPECT_EQ(status, open ? served : 401) << route.pattern;
        auto wrong = Ask::with_token("wrong-wrong-wrong-wrong-wrong");
        EXPECT_EQ(api.call(route.method, route.pattern, wrong).status, open ? served : 401);
        Ask node;
        node.connection.role = Role::node;
        // A former member may return with an old disk, so any node may ask about a recovery.
        const bool for_any_node = operation.id == "getQuorumRecovery";
        EXPECT_EQ(api.call(route.method, route.pattern, node).status,
                  open || for_any_node ? served : 403);
    }
}

TEST(AccessOf, ATokenTellsWhoAsks) {
    Api api;
    const auto peer =
        api.access.identify("GET", Ask::with_token(kOperatorToken).headers, {"127.0.0.1", "", {}});
    ASSERT_TRUE(peer);
    EXPECT_EQ(peer->name, "operator");
    EXPECT_EQ(peer->role, Role::operator_);
}

TEST(AccessOf, ACertificateIsEnough) {
    Api api;
    Ask ask;
    ask.connection = {"127.0.0.1", "alice", Role::viewer};
    EXPECT_EQ(api.call("GET", "/v1/health", ask).status, 200);
}

TEST(AccessOf, ACertificateIsNotEnoughForWhatAnotherPageLetsTheBrowserSend) {
    Api api;
    for (const auto* sign : {"origin", "sec-fetch-site"}) {
        Ask ask;
        ask.connection = {"127.0.0.1", "alice", Role::operator_};
        ask.headers[sign] = "cross-site";
        EXPECT_EQ(code_of(api.call("POST", "/v1/operations/roll-1/resume", ask)), "CSRF");
        ask.headers["x-ballast"] = "1";
        EXPECT_EQ(api.call("POST", "/v1/operations/roll-1/resume", ask).status, 404);
    }
}

TEST(AccessOf, AWrongTokenIsNotPassedOverForACertificate) {
    Api api;
    for (const auto* header : {"Bearer wrong", "Basic dTpw", "Bearer", "", "bearer  "}) {
        Ask ask;
        ask.connection = {"127.0.0.1", "alice", Role::coordinator};
        ask.headers["authorization"] = header;
        const auto refused = api.call("GET", "/v1/health", ask);
        EXPECT_EQ(refused.status, 401) << header;
        EXPECT_EQ(code_of(refused), "UNAUTHENTICATED");
    }
    Ask ask;
    ask.headers["authorization"] = std::string("bEARER ") + kViewerToken;
    EXPECT_EQ(api.call("GET", "/v1/health", ask).status, 200) << "RFC 9110: any case";
}

TEST_F(Session, DoesNotReadAConfigurationWithALiteralSecret) {
    const auto login = open(make_link());
    auto ask = with_cookie(cookie_in(login));
    ask.headers["x-ballast"] = page_secret_in(login);
    EXPECT_EQ(api.call("GET", "/v1/document", ask).status, 200);
    api.document.kafka.config["rsm.config.store.password"] = "s3cret";
    EXPECT_EQ(code_of(api.call("GET", "/v1/document", ask)), kSessionGetsNoCredential);
    EXPECT_THAT(api.get_as_operator("/v1/document").body, HasSubstr("s3cret"));
}

TEST(AccessOf, TellsWhatToShow) {
    Api api;
    const auto refused = api.call("GET", "/v1/health", {});
    EXPECT_THAT(message_of(refused),
                HasSubstr("a bearer token, a session or a client certificate"));
    EXPECT_THAT(refused.headers, ::testing::Contains(::testing::Pair("WWW-Authenticate",
                                                                     "Bearer realm=\"ballast\"")));
}

TEST(AccessOf, AnswersToItsOwnNamesOnly) {
    Api api;
    for (const auto* host : {"evil.example", "evil.example:8080", "127.10.0.1.evil.example", ""}) {
        auto ask = Ask::as_viewer();
        ask.headers["host"] = host;
        EXPECT_EQ(api.call("GET", "/v1/health", ask).status, 421) << host;
        EXPECT_EQ(api.call("GET", "/", ask).status, 421) << host;
    }
    for (const auto* host : {"127.10.0.1", "127.10.0.1:8080", "LOCALHOST:1"}) {
        auto ask = Ask::as_viewer();
        ask.headers["host"] = host;
        EXPECT_EQ(api.call("GET", "/v1/health", ask).status, 200) << host;
    }
    Access any(&api.tokens, api.clock, {});
    EXPECT_TRUE(any.identify("GET", {{"host", "anything"}}, {}));
}

TEST_F(Session, BeginsWithALinkThatWorksOnce) {
    const auto link = make_link();
    const auto opened = open(link);
    EXPECT_EQ(opened.status, 200);
    EXPECT_THAT(opened.body, HasSubstr("url=/"));
    EXPECT_THAT(opened.headers,
                ::testing::Contains(::testing::Pair(
                    "Set-Cookie",
                    ::testing::EndsWith("; Path=/; Max-Age=28800; HttpOnly; SameSite=Strict"))));
    EXPECT_EQ(api.call("GET", "/v1/health", with_cookie(cookie_in(opened))).status, 200);
    const auto again = open(link);
    EXPECT_EQ(again.status, 403);
    EXPECT_EQ(cookie_in(again), "");
    EXPECT_EQ(open("").status, 403);
    EXPECT_EQ(api.call("GET", "/login", {}).status, 403);
}

TEST_F(Session, OverTlsTheCookieStaysThere) {
    Access access(&api.tokens, api.clock, {.hosts = {}, .tls = true});
    http::Request request;
    request.peer = {"127.0.0.1", "alice", Role::viewer};
    EXPECT_THAT(access.log_in(access.make_link(request))->cookie, ::testing::EndsWith("; Secure"));
}

TEST_F(Session, ALinkAndASessionEnd) {
    const auto late = make_link();
    api.clock.pass(Sessions::kLinkLife);
    EXPECT_EQ(open(late).status, 403);
    const auto cookie = with_cookie(cookie_in(open(make_link())));
    api.clock.pass(Sessions::kSessionLife - std::chrono::seconds(1));
    EXPECT_EQ(api.call("GET", "/v1/health", cookie).status, 200);
    api.clock.pass(std::chrono::seconds(1));
    EXPECT_EQ(api.call("GET", "/v1/health", cookie).status, 401);
}

TEST_F(Session, EndsWithItsToken) {
    const auto cookie = with_cookie(cookie_in(open(make_link(kViewerToken))));
    EXPECT_EQ(api.call("GET", "/v1/health", cookie).status, 200);
    api.folder.write_tokens(std::string("operator:") + kOperatorToken + "\n");
    EXPECT_EQ(api.call("GET", "/v1/health", cookie).status, 401);
}

TEST_F(Session, OutlivesTheCoordinatorButNotItsToken) {
    const auto browser = with_cookie(cookie_in(open(make_link(kViewerToken))));
    EXPECT_EQ(role_after_restart(browser), Role::viewer);
    api.folder.write_tokens(std::string("operator:") + kOperatorToken + "\n");
    EXPECT_EQ(role_after_restart(browser), Role::none);
}

TEST_F(Session, ALogoutEndsOnlyThisSessionAndOutlivesTheCoordinator) {
    const auto leaving = from_page(open(make_link()));
    const auto staying = from_page(open(make_link()));
    const auto answer = api.call("POST", "/logout", leaving);
    EXPECT_EQ(answer.status, 200);
    EXPECT_THAT(answer.headers,
                ::testing::Contains(::testing::Pair(
                    "Set-Cookie", ::testing::StartsWith("ballast_session=; Path=/; Max-Age=0;"))));
    EXPECT_EQ(api.call("GET", "/v1/health", leaving).status, 401);
    EXPECT_EQ(api.call("GET", "/v1/health", staying).status, 200);
    EXPECT_EQ(role_after_restart(leaving), Role::none);
    EXPECT_EQ(role_after_restart(staying), Role::operator_);
    EXPECT_EQ(api.call("POST", "/logout", leaving).status, 200) << "it can be repeated";
}

TEST_F(Session, AnotherPageCannotLogItOut) {
    const auto cookie = with_cookie(cookie_in(open(make_link())));
    EXPECT_EQ(code_of(api.call("POST", "/logout", cookie)), "CSRF");
    auto with_token = cookie;
    with_token.headers["authorization"] = "Bearer wrong";
    EXPECT_EQ(api.call("POST", "/logout", with_token).status, 200);
    EXPECT_EQ(api.call("GET", "/v1/health", cookie).status, 200);
}

TEST_F(Session, AStreamEndsWithTheLoginThatOpenedIt) {
    const auto login = [&] { return from_page(open(make_link(kViewerToken))); };
    const auto write_tokens = [&](const char* viewer) {
        api.folder.write_tokens(std::string("viewer:") + viewer + "\n");
    };
    Ask certificate;
    certificate.connection = {"127.0.0.1", "alice", Role::viewer};
    for (const auto& ask : {login(), Ask::as_viewer(), certificate}) {
        EXPECT_EQ(pieces_streamed(ask, [] {}), 2U);
    }
    const auto leaving = login();
    EXPECT_EQ(pieces_streamed(leaving, [&] { api.call("POST", "/logout", leaving); }), 1U);
    EXPECT_EQ(pieces_streamed(login(), [&] { api.clock.pass(Sessions::kSessionLife); }), 1U);
    for (const auto& ask : {login(), Ask::as_viewer()}) {
        write_tokens(kViewerToken);
        EXPECT_EQ(pieces_streamed(ask, [&] { write_tokens("another-another-another"); }), 1U);
    }
}

TEST_F(Session, HasNoRoleAboveItsTokenOrAnOperator) {
    api.folder.write_tokens(std::string("coordinator:") + kOperatorToken + "\n");
    const auto login = open(make_link());
    auto headers = with_cookie(cookie_in(login)).headers;
    headers["x-ballast"] = page_secret_in(login);
    EXPECT_EQ(api.access.identify("GET", headers, {})->role, Role::operator_);
    api.folder.write_tokens(std::string("viewer:") + kOperatorToken + "\n");
    EXPECT_EQ(api.access.identify("GET", headers, {})->role, Role::viewer);
}

TEST_F(Session, APostNeedsWhatOnlyItsPageHas) {
    const auto login = open(make_link());
    const auto other = open(make_link());
    const auto cookie = cookie_in(login).substr(cookie_in(login).find('=') + 1);
    struct Row {
        const char* what;
        std::optional<std::string> header;
        int status;
    };
    const Row rows[] = {
        {"another page", std::nullopt, 403},
        {"another user's server that was sent the cookie", "page", 403},
        {"the cookie itself", cookie, 403},
        {"another login's secret", page_secret_in(other), 403},
        {"no secret", "", 403},
        {"the page", page_secret_in(login), 200},
    };
    for (const auto& row : rows) {
        auto ask = with_cookie(cookie_in(login));
        ask.body = R"({"kind":"roll"})";
        if (row.header) {
            ask.headers["x-ballast"] = *row.header;
        }
        const auto answer = api.call("POST", "/v1/plan", ask);
        EXPECT_EQ(answer.status, row.status) << row.what;
        EXPECT_EQ(row.status == 200 ? "CSRF" : code_of(answer), "CSRF") << row.what;
    }
    auto token = Ask::as_viewer();
    token.body = R"({"kind":"roll"})";
    EXPECT_EQ(api.call("POST", "/v1/plan", token).status, 200);
}

TEST_F(Session, WithoutASecondSecretChangesNothing) {
    const std::string cookie(64, 'a');
    const StoredSession session{.digest = sha256_hex(cookie),
                                .ends = api.clock.wall() + std::chrono::hours(1),
                                .grant = {.name = "alice", .role = Role::operator_}};
    ASSERT_TRUE(write_sessions(api.folder.sessions(), {session}));
    Access access(&api.tokens, api.clock, {.hosts = {}, .sessions = api.folder.sessions()});
    auto headers = with_cookie("ballast_session=" + cookie).headers;
    EXPECT_FALSE(access.identify("POST", headers, {}));
    headers["x-ballast"] = "page";
    EXPECT_FALSE(access.identify("POST", headers, {}));
}

TEST_F(Session, MakesNoLinks) {
    const auto login = open(make_link());
    auto ask = with_cookie(cookie_in(login));
    ask.headers["x-ballast"] = page_secret_in(login);
    const auto refused = api.call("POST", "/v1/login-links", ask);
    EXPECT_EQ(refused.status, 409);
    EXPECT_EQ(code_of(refused), "SESSION_MAKES_NO_LINK");
}

TEST_F(Session, ItsCookieAloneGetsNothingThatNeedsAnOperator) {
    const auto login = open(make_link());
    auto ask = with_cookie(cookie_in(login));
    for (const auto* path : {"/v1/document", "/v1/journal", "/v1/secrets"}) {
        EXPECT_EQ(api.call("GET", path, ask).status, 403) << path;
    }
    ask.headers["x-ballast"] = page_secret_in(login);
    EXPECT_EQ(api.call("GET", "/v1/document", ask).status, 200);
}

TEST_F(Session, GetsNoCredentialEvenFromItsPage) {
    const auto login = open(make_link());
    auto ask = with_cookie(cookie_in(login));
    ask.headers["x-ballast"] = page_secret_in(login);
    const std::pair<const char*, const char*> routes[]{
        {"GET", "/v1/secrets"},       {"POST", "/v1/secrets/import"},
        {"GET", "/v1/client-config"}, {"POST", "/v1/users"},
        {"POST", "/v1/users/rotate"}, {"POST", "/v1/tokens"},
        {"POST", "/v1/join-tokens"},  {"POST", "/v1/certificates/operator"},
        {"PUT", "/v1/declarations"}};
    for (const auto& [method, path] : routes) {
        EXPECT_THAT(code_of(api.call(method, path, ask)), ::testing::StartsWith("SESSION_"))
            << path;
    }
}

TEST_F(Session, CannotAcceptWhatOnlyTheCliMay) {
    const auto login = open(make_link());
    auto ask = with_cookie(cookie_in(login));
    ask.headers["x-ballast"] = page_secret_in(login);
    for (const auto& body : std::vector<std::string>{
             R"({"kind":"apply","document":"","accept_less_security":true})",
             R"({"kind":"replace-node","node":"kafka-0","accept_loss":true})",
             R"({"kind":"roll","allow_unavailable":true})",
             R"({"kind":"agent-upgrade","nodes":["kafka-0"],"binary":"/a","sha256":")" +
                 std::string(64, 'a') + "\"}"}) {
        ask.body = body;
        EXPECT_EQ(code_of(api.call("POST", "/v1/operations", ask)), "SESSION_NOT_ALLOWED") << body;
    }
    ask.body = R"({"action":"start","host":"b","allow_unavailable":true})";
    EXPECT_EQ(code_of(api.call("POST", "/v1/maintenance", ask)), "SESSION_NOT_ALLOWED");
    ask.body = R"({"kind":"drain","nodes":["kafka-0"]})";
    EXPECT_NE(code_of(api.call("POST", "/v1/operations", ask)), "SESSION_NOT_ALLOWED");
}

TEST_F(Session, HasACookieForEachCluster) {
    Access other(&api.tokens, api.clock, {.hosts = {}, .cookie = "ballast_session_other"});
    const auto headers = with_cookie(cookie_in(open(make_link()))).headers;
    EXPECT_EQ(other.identify("GET", headers, {.role = Role::viewer})->role, Role::viewer)
        << "another one's is none of its business";
}

TEST_F(Session, AWrongCookieIsNobody) {
    for (const auto* cookie : {"ballast_session=", "ballast_session=00", "ballast_session"}) {
        auto ask = with_cookie(cookie);
        EXPECT_EQ(api.call("GET", "/v1/health", ask).status, 401) << cookie;
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
