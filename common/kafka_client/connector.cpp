#include "common/kafka_client/connector.hpp"

#include <fmt/format.h>
#include <boost/asio/this_coro.hpp>
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/net/address.hpp"

namespace ballast::kafka {
namespace {

std::unexpected<Error> failed_step(const char* code, std::string_view step,
                                   const http::Endpoint& broker, const Error& error,
                                   std::string_view hint = {}) {
    return fail(ErrorKind::unreachable,
                fmt::format("{} {} failed: {}{}", step, with_port(broker.address, broker.port),
                            error.message, hint),
                code);
}

}  // namespace

Result<http::Endpoint> parse_endpoint(std::string_view text, std::uint16_t default_port) {
    const auto found = parse_host_and_port(
        trim(text.contains("://") ? text.substr(text.find("://") + 3) : text), default_port);
    if (!found) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' is not an address like kafka-1.example.org:9092", text));
    }
    return http::Endpoint{.address = found->address, .port = found->port};
}

Result<std::shared_ptr<Connector>> Connector::load(const std::filesystem::path& file,
                                                   const std::filesystem::path& directory) {
    const auto text =
        file.empty() ? std::string() : read_file(directory / file, std::size_t{1} << 20U);
    if (!text) {
        return fail(ErrorKind::invalid, text.error().message);
    }
    TRY(auto properties, ClientProperties::parse(*text, file, directory));
    TRY(auto tls,
        properties.uses_tls() ? make_client_tls(properties, TlsPeer::broker) : ClientTls());
    return std::make_shared<Connector>(std::move(properties), std::move(tls));
}

boost::asio::awaitable<Result<Connection>> Connector::connect(http::Endpoint broker,
                                                              std::chrono::milliseconds limit) {
    Connection connection(co_await boost::asio::this_coro::executor);
    connection.use_tls(tls_.context, certificate_name(broker.address));
    if (const auto opened = co_await connection.connect(broker.address, broker.port, limit);
        !opened) {
        const auto& error = opened.error();
        if (error.code == "UNKNOWN_HOST") {
            co_return failed_step("DNS_FAILED", "the DNS lookup for", broker, error);
        }
        if (!connection.has_reached_port()) {
            co_return failed_step(
                error.code == "CONNECTION_REFUSED" ? "CONNECTION_REFUSED" : "TCP_FAILED",
                "the TCP connection to", broker, error);
        }
        co_return tls_.context
            ? failed_step("TLS_FAILED", "the TLS handshake with", broker, error,
                          tls_advice(error.message))
            : failed_step("PROTOCOL_FAILED", "the first Kafka request to", broker, error,
                          "; if the listener uses TLS, set security.protocol to SSL or SASL_SSL");
    }
    if (!properties_.mechanism().empty()) {
        if (const auto accepted =
                co_await login_.log_in(connection.exchange(), broker.address, {.time = limit});
            !accepted) {
            co_return failed_step("LOGIN_FAILED", "the login at", broker, accepted.error());
        }
    }
    co_return connection;
}

}  // namespace ballast::kafka
