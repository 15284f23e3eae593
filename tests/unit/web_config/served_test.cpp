// A server as a web.yml says, over real sockets.
#include <gmock/gmock.h>

#include "common/base/text.hpp"
#include "common/web_config/guarded_server.hpp"
#include "tests/unit/http/io_fixture.hpp"

namespace ballast::web {
namespace {

namespace net = boost::asio;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Pair;

// Of "secret".
constexpr const char* kServedSecret =
    "$2b$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW";

class Served : public test::IoFixture {
  protected:
    void write(const std::string& text) const {
        ASSERT_TRUE(write_file_durably(file(), text, 0600));
    }
    std::filesystem::path file() const { return pki_.folder() / "web.yml"; }

    void serve(bool with_file = true, std::uint16_t port = 0) {
        server_ = std::make_unique<GuardedServer>(
            context_.get_executor(), pool_,
            GuardedServer::Inputs{
                .file = with_file ? file() : "",
                .routes = {{"GET", "/metrics", http::Role::none,
                            [](http::Request) -> net::awaitable<http::Response> {
                                co_return http::Response{.body = "up 1\n"};
                            }}},
                .period = std::chrono::milliseconds{20},
                .log = [this](const std::string& line) { log_.push_back(line); }});
        server_->listen("127.0.0.1", port);
    }

    http::Response ask(const tls::Context& context = nullptr, const std::string& credentials = {}) {
        http::ClientRequest request{.target = "/metrics"};
        if (!credentials.empty()) {
            request.headers.emplace_back("Authorization", "Basic " + credentials);
        }
        auto answer = run(http::request({"127.0.0.1", server_->port()}, context, request, kLong));
        return answer ? *answer : http::Response{.status = 0, .body = answer.error().message};
    }

    tls::Context client(const std::string& name) {
        return *tls::client_context(pki_.issue({.name = name, .role = tls::Role::viewer}));
    }

    test::Pki pki_;
    net::thread_pool pool_{1};
    std::vector<std::string> log_;
    std::unique_ptr<GuardedServer> server_;
};

TEST_F(Served, WithoutAFileIsOpen) {
    serve(false);
    EXPECT_EQ(ask().body, "up 1\n");
}

TEST_F(Served, AsksForPasswordsAndSetsHeaders) {
    write(std::string("basic_auth_users:\n  alice: ") + kServedSecret +
          "\nhttp_server_config:\n  headers:\n    X-Frame-Options: deny\n");
    serve();
    const auto refused = ask();
    EXPECT_EQ(refused.status, 401);
    EXPECT_THAT(refused.headers, Contains(Pair("WWW-Authenticate", "Basic")));
    EXPECT_EQ(ask(nullptr, "YWxpY2U6d3Jvbmc=").status, 401);
    const auto allowed = ask(nullptr, "YWxpY2U6c2VjcmV0");
    EXPECT_EQ(allowed.status, 200);
    EXPECT_THAT(allowed.headers, Contains(Pair("X-Frame-Options", "deny")));
}

TEST_F(Served, SpeaksTlsAndWantsCertificates) {
    const auto own =
        pki_.issue({.name = "server", .role = tls::Role::node, .addresses = {"127.0.0.1"}});
    write("tls_server_config:\n  cert_file: server.crt\n  key_file: server.key\n");
    serve();
    EXPECT_EQ(ask(client("anybody")).body, "up 1\n");
    EXPECT_EQ(ask().status, 0) << "in clear";
    EXPECT_EQ(server_->certificate_expiry().value().until,
              tls::certificate_expiry(own.certificate).value());

    write(
        "tls_server_config:\n  cert_file: server.crt\n  key_file: server.key\n"
        "  client_ca_file: ca.crt\n  client_auth_type: RequireAndVerifyClientCert\n"
        "  client_allowed_sans: [prometheus.example]\n");
    run_until([&] { return log_.size() == 1; });
    EXPECT_THAT(log_.back(), HasSubstr("was reloaded"));
    EXPECT_EQ(ask(client("anybody")).status, 0) << "not one of those that may";
    const auto prometheus = *tls::client_context(
        pki_.issue({.name = "p", .role = tls::Role::viewer, .addresses = {"prometheus.example"}}));
    EXPECT_EQ(ask(prometheus).body, "up 1\n");
}

TEST_F(Served, GoesOnAsBeforeWhenTheFileBecomesWrong) {
    write(std::string("basic_auth_users:\n  alice: ") + kServedSecret + "\n");
    serve();
    write("basic_auth_users: 7\n");
    run_until([&] { return log_.size() == 1; });
    EXPECT_THAT(log_.back(), HasSubstr("stays in effect: "));
    EXPECT_THAT(log_.back(), HasSubstr("web.yml:1:19"));
    EXPECT_EQ(ask().status, 401);
    EXPECT_EQ(ask(nullptr, "YWxpY2U6c2VjcmV0").status, 200);
}

// Also where the certificate comes after the file that names it.
TEST_F(Served, ListensOnceThereIsSomethingToServeBy) {
    write("tls_server_config:\n  cert_file: late.crt\n  key_file: server.key\n");
    serve();
    ASSERT_EQ(log_.size(), 1U);
    EXPECT_THAT(log_.back(), HasSubstr("the metrics port is closed: "));
    EXPECT_THAT(log_.back(), HasSubstr("late.crt"));
    EXPECT_EQ(server_->port(), 0);
    EXPECT_THAT(server_->why_closed(), HasSubstr("late.crt"));
    const auto own =
        pki_.issue({.name = "server", .role = tls::Role::node, .addresses = {"127.0.0.1"}});
    std::filesystem::copy_file(own.certificate, pki_.folder() / "late.crt");
    run_until([&] { return server_->port() != 0; });
    EXPECT_EQ(server_->why_closed(), "");
    EXPECT_EQ(ask(client("anybody")).body, "up 1\n");
}

TEST_F(Served, ListensOnceItsPortIsFreeIfThatWasTakenMeanwhile) {
    std::optional<net::ip::tcp::acceptor> other;
    other.emplace(context_, net::ip::tcp::endpoint(net::ip::make_address("127.0.0.1"), 0));
    const auto port = other->local_endpoint().port();
    write("basic_auth_users: 7\n");
    serve(true, port);
    write("http_server_config:\n  headers:\n    X-Frame-Options: deny\n");
    run_until([&] { return log_.size() == 3; });
    EXPECT_THAT(log_.back(), HasSubstr(std::to_string(port)));
    EXPECT_EQ(server_->port(), 0);
    EXPECT_THAT(server_->why_closed(), HasSubstr("Address already in use"));
    other.reset();
    run_until([&] { return server_->port() != 0; });
    EXPECT_EQ(ask().body, "up 1\n");
}

TEST_F(Served, WaitsForItsPortAlsoWithoutAFile) {
    std::optional<net::ip::tcp::acceptor> other;
    other.emplace(context_, net::ip::tcp::endpoint(net::ip::make_address("127.0.0.1"), 0));
    serve(false, other->local_endpoint().port());
    EXPECT_THAT(server_->why_closed(), HasSubstr("Address already in use"));
    EXPECT_EQ(log_.size(), 1U);
    other.reset();
    run_until([&] { return server_->port() != 0; });
    EXPECT_EQ(ask().body, "up 1\n");
}

std::string indented(const std::filesystem::path& file) {
    std::string out = "|\n";
    const auto text = *read_file(file, 100'000);
    for (const auto line : split(text, '\n')) {
        out.append("    ").append(line).append("\n");
    }
    return out;
}

TEST_F(Served, TakesCertificatesAsText) {
    const auto own =
        pki_.issue({.name = "server", .role = tls::Role::node, .addresses = {"127.0.0.1"}});
    write("tls_server_config:\n  cert: " + indented(own.certificate) +
          "  key: " + indented(own.key) + "  client_ca: " + indented(own.ca) +
          "  client_auth_type: RequireAndVerifyClientCert\n");
    serve();
    EXPECT_EQ(ask(client("anybody")).body, "up 1\n") << server_->why_closed();
}

// Without client_ca_file those count whom the machine trusts, and our test's CA is none of them.
TEST_F(Served, VerifiesByTheMachinesTrustWhereNoCaIsNamed) {
    const auto own =
        pki_.issue({.name = "server", .role = tls::Role::node, .addresses = {"127.0.0.1"}});
    const std::string pair =
        "tls_server_config:\n  cert_file: server.crt\n  key_file: server.key\n";
    write(pair + "  client_auth_type: RequireAndVerifyClientCert\n");
    serve();
    EXPECT_EQ(server_->why_closed(), "");
    EXPECT_EQ(ask(client("anybody")).status, 0);
    write(pair + "  client_auth_type: RequireAnyClientCert\n  client_allowed_sans: [p.example]\n");
    run_until([&] { return log_.size() == 1; });
    EXPECT_EQ(ask(client("anybody")).status, 0) << "nobody verifies it, but its name counts";
    const auto named = *tls::client_context(
        pki_.issue({.name = "p", .role = tls::Role::viewer, .addresses = {"p.example"}}));
    EXPECT_EQ(ask(named).body, "up 1\n");
}

// The client's own certificate is the nearest thing to a CA that is no root.
TEST_F(Served, TakesAnAnchorThatIsNoRoot) {
    const auto own =
        pki_.issue({.name = "server", .role = tls::Role::node, .addresses = {"127.0.0.1"}});
    const auto known = pki_.issue({.name = "known", .role = tls::Role::viewer});
    write(
        "tls_server_config:\n  cert_file: server.crt\n  key_file: server.key\n"
        "  client_ca_file: " +
        known.certificate.string() + "\n  client_auth_type: RequireAndVerifyClientCert\n");
    serve();
    EXPECT_EQ(ask(*tls::client_context(known)).body, "up 1\n");
    EXPECT_EQ(ask(client("anybody")).status, 0);
}

TEST_F(Served, LimitsTheRate) {
    write("rate_limit: {interval: 1h, burst: 2}\n");
    serve();
    EXPECT_EQ(ask().status, 200);
    EXPECT_EQ(ask().status, 200);
    EXPECT_EQ(ask().status, 429);
    write("rate_limit: {interval: 0, burst: 2}\n");
    run_until([&] { return log_.size() == 1; });
    EXPECT_EQ(ask().status, 200);
}

TEST(TokenBucket, FillsWithTime) {
    using std::chrono::seconds;
    const TokenBucket::Time start{seconds(1000)};
    const RateLimit limit{.interval = seconds(10), .burst = 2};
    TokenBucket bucket;
    EXPECT_TRUE(bucket.take(limit, start));
    EXPECT_TRUE(bucket.take(limit, start + seconds(1)));
    EXPECT_FALSE(bucket.take(limit, start + seconds(5)));
    EXPECT_TRUE(bucket.take(limit, start + seconds(10)));
    EXPECT_FALSE(bucket.take(limit, start + seconds(11)));
    EXPECT_TRUE(bucket.take(limit, start + seconds(1000)));
    EXPECT_TRUE(bucket.take(limit, start + seconds(1000)));
    EXPECT_FALSE(bucket.take(limit, start + seconds(1000))) << "never more than the burst";
    EXPECT_FALSE(TokenBucket().take({.interval = seconds(1), .burst = 0}, start));
}

TEST(GoDuration, IsReadAsGoReadsIt) {
    using std::chrono::nanoseconds;
    const std::pair<const char*, std::int64_t> cases[] = {{"0", 0},
                                                          {"5", 5},
                                                          {"1s", 1'000'000'000},
                                                          {"1m30s", 90'000'000'000},
                                                          {"1.5ms", 1'500'000},
                                                          {"-2us", -2000},
                                                          {"+1ns", 1},
                                                          {"1h", 3'600'000'000'000}};
    for (const auto& [text, wanted] : cases) {
        EXPECT_EQ(parse_go_duration(text), nanoseconds(wanted)) << text;
    }
    for (const auto* const none : {"", "s", "1", "1d", "1 s", "1.2.3s", "1s1", "9999999999h"}) {
        EXPECT_EQ(parse_go_duration(none).has_value(), std::string_view(none) == "1") << none;
    }
}

}  // namespace
}  // namespace ballast::web
