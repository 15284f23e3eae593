// Certificates that are replaced while a server and its clients run.
#include "common/tls/renewal.hpp"

#include <gmock/gmock.h>
#include <openssl/x509.h>

#include <boost/asio/read_until.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>

#include "common/http/kept_client.hpp"
#include "tests/unit/http/io_fixture.hpp"

namespace ballast::test {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;
using http::Role;
using net::ip::tcp;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

net::awaitable<Response> role(Request request) {
    co_return Response{.body = std::string(tls::role_name(request.peer.role))};
}

class Renewal : public IoFixture {
  protected:
    Renewal() { serve(0); }

    void serve(std::uint16_t port) {
        server_ = std::make_unique<http::Server>(
            context_.get_executor(),
            std::make_shared<http::Router>(std::vector<http::Route>{
                {.method = "GET", .pattern = "/role", .least = Role::node, .handler = role}}),
            served_);
        ASSERT_TRUE(server_->listen("127.0.0.1", port));
    }

    tls::Files issue_node() const {
        return pki_.issue({.name = "kafka-0", .role = Role::node, .addresses = {"127.0.0.1"}});
    }
    tls::Files issue_client(Role of) const { return pki_.issue({.name = "client", .role = of}); }

    tls::Renewal renew(const tls::Files& files, const tls::Context& context,
                       const std::function<Result<tls::Context>(const tls::Files&)>& make) {
        return tls::Renewal({.executor = context_.get_executor(),
                             .disk = pool_,
                             .files = files,
                             .contexts = {{context, [files, make] { return make(files); }}},
                             .log = [this](const std::string& line) { told_.push_back(line); },
                             .period = std::chrono::milliseconds(5)});
    }
    // Until the files are the ones in use.
    void wait_for_first_look() {
        const auto* const before = served_->native_handle();
        run_until([&] { return served_->native_handle() != before; });
    }

    // A connection whose server's certificate can be looked at.
    using Connection = net::ssl::stream<tcp::socket>;
    Connection connect() {
        Connection connection(context_, *shown_);
        connection.lowest_layer().connect({net::ip::make_address("127.0.0.1"), server_->port()});
        std::optional<boost::system::error_code> end;
        connection.async_handshake(Connection::client,
                                   [&](const boost::system::error_code& code) { end = code; });
        run_until([&] { return end.has_value(); });
        EXPECT_FALSE(*end) << end->message();
        return connection;
    }
    static std::string serial_of(Connection& connection) {
        return serial_of(SSL_get0_peer_certificate(connection.native_handle()));
    }
    static std::string serial_of(const X509* certificate) {
        const auto* const serial = X509_get0_serialNumber(certificate);
        return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(serial)),
                static_cast<std::size_t>(ASN1_STRING_length(serial))};
    }
    static std::string serial_in(const tls::Files& files) {
        return serial_of(SSL_CTX_get0_certificate((*tls::client_context(files))->native_handle()));
    }
    void expect_answer(Connection& connection) {
        std::string answer;
        std::optional<boost::system::error_code> end;
        net::async_write(connection, net::buffer(kRequest),
                         [&](const boost::system::error_code& code, std::size_t) {
                             EXPECT_FALSE(code) << code.message();
                         });
        net::async_read_until(
            connection, net::dynamic_buffer(answer), "viewer",
            [&](const boost::system::error_code& code, std::size_t) { end = code; });
        run_until([&] { return end.has_value(); });
        EXPECT_FALSE(*end) << end->message();
    }

    const std::string kRequest = "GET /role HTTP/1.1\r\nHost: h\r\n\r\n";
    Pki pki_;
    const tls::Files node_ = issue_node();
    const tls::Context served_ = *tls::server_context(node_);
    const tls::Context shown_ = *tls::client_context(issue_client(Role::viewer));
    std::vector<std::string> told_;
    net::thread_pool pool_{1};
    std::unique_ptr<http::Server> server_;
};

TEST_F(Renewal, NewConnectionsSeeTheNewCertificateAndOldOnesLiveOn) {
    const auto renewal =
        renew(node_, served_, [](const tls::Files& files) { return tls::server_context(files); });
    wait_for_first_look();
    const auto first = serial_in(node_);
    auto old = connect();
    EXPECT_EQ(serial_of(old), first);
    EXPECT_THAT(told_, IsEmpty());

    issue_node();
    const auto second = serial_in(node_);
    ASSERT_NE(first, second);
    run_until([&] { return !told_.empty(); });
    EXPECT_THAT(told_, ElementsAre(AllOf(HasSubstr("kafka-0.crt"), HasSubstr("was reloaded"))));
    auto fresh = connect();
    EXPECT_EQ(serial_of(fresh), second);
    expect_answer(fresh);
    EXPECT_EQ(serial_of(old), first);
    expect_answer(old);
}

TEST_F(Renewal, WhatIsOfNoUseIsToldOnceAndTheOldPairStays) {
    const auto renewal =
        renew(node_, served_, [](const tls::Files& files) { return tls::server_context(files); });
    wait_for_first_look();
    const auto first = serial_in(node_);
    const auto good_key = *read_file(node_.key);
    const auto good_certificate = *read_file(node_.certificate);
    const Pki foreign;
    const auto stranger = foreign.issue({.name = "stranger", .role = Role::node});
    const auto expired =
        pki_.issue({.name = "expired", .role = Role::node, .valid_for = std::chrono::minutes(-10)});
    struct Row {
        std::string certificate;
        std::string key;
        std::string words;
    };
    const Row rows[] = {
        {good_certificate, *read_file(stranger.key), "is not the private key of"},
        {good_certificate.substr(0, good_certificate.size() / 2), good_key,
         "is not a PEM certificate"},
        {*read_file(stranger.certificate), *read_file(stranger.key), "cannot be verified against"},
        {*read_file(expired.certificate), *read_file(expired.key), "expired"},
    };
    for (const auto& row : rows) {
        told_.clear();
        ASSERT_TRUE(write_file_durably(node_.key, row.key, 0600));
        ASSERT_TRUE(write_file_durably(node_.certificate, row.certificate, 0600));
        run_until([&] { return !told_.empty(); });
        EXPECT_THAT(told_, ElementsAre(AllOf(HasSubstr("stays in use"), HasSubstr(row.words))));
        auto connection = connect();
        EXPECT_EQ(serial_of(connection), first);
        expect_answer(connection);
        EXPECT_EQ(told_.size(), 1U) << "once for each change";
    }
    told_.clear();
    issue_node();
    run_until([&] { return !told_.empty(); });
    auto connection = connect();
    EXPECT_EQ(serial_of(connection), serial_in(node_));
}

TEST_F(Renewal, APairThatIsReplacedWhileItIsReadIsReadAgain) {
    std::atomic<bool> is_replaced{false};
    const auto renewal = renew(node_, served_, [&](const tls::Files& files) {
        if (is_replaced.exchange(false)) {
            issue_node();
        }
        return tls::server_context(files);
    });
    wait_for_first_look();
    for (const std::size_t changes : {1U, 2U}) {
        is_replaced = changes == 1;
        issue_node();
        run_until([&] { return told_.size() >= changes; });
        auto connection = connect();
        EXPECT_EQ(serial_of(connection), serial_in(node_));
    }
    EXPECT_THAT(told_, SizeIs(2)) << "once for each change that was whole";
}

TEST_F(Renewal, AKeptClientShowsTheNewCertificateWhenItConnectsAgain) {
    const auto files = issue_client(Role::viewer);
    const auto context = *tls::client_context(files);
    const auto* const before = context->native_handle();
    const auto renewal = renew(files, context, tls::client_context);
    http::KeptClient client({"127.0.0.1", server_->port()}, context, 1024);
    const auto ask = [&] { return run(client.request({.target = "/role"}, kLong))->body; };
    EXPECT_EQ(ask(), "viewer");
    run_until([&] { return context->native_handle() != before; });
    issue_client(Role::operator_);
    run_until([&] { return !told_.empty(); });
    EXPECT_EQ(ask(), "viewer") << "over the connection that it kept";

    server_->stop();
    run_until([&] { return server_->connections() == 0; });
    serve(server_->port());
    EXPECT_EQ(ask(), "operator");
}

}  // namespace
}  // namespace ballast::test
