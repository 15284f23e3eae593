// Connects to the brokers of any Kafka cluster as a client.properties file says.
#pragma once

#include "common/http/client.hpp"
#include "common/kafka/connection.hpp"
#include "common/kafka_client/client_tls.hpp"
#include "common/kafka_client/sasl_login.hpp"

namespace ballast::kafka {

// Reads "host", "host:port", "[::1]:port" or "SSL://host:port". Errors: invalid.
Result<http::Endpoint> parse_endpoint(std::string_view text, std::uint16_t default_port);

// Any thread may use it.
class Connector {
  public:
    Connector(ClientProperties properties, ClientTls tls)
        : properties_(std::move(properties)), tls_(std::move(tls)) {}
    // An empty `file` means plaintext. Blocks. Errors: invalid.
    static Result<std::shared_ptr<Connector>> load(const std::filesystem::path& file,
                                                   const std::filesystem::path& directory);

    const ClientProperties& properties() const { return properties_; }
    const ClientTls& tls() const { return tls_; }

    // Errors: unreachable. The code names the step: DNS_FAILED, CONNECTION_REFUSED, TCP_FAILED,
    // TLS_FAILED, PROTOCOL_FAILED or LOGIN_FAILED.
    boost::asio::awaitable<Result<Connection>> connect(http::Endpoint broker,
                                                       std::chrono::milliseconds limit);

  private:
    ClientProperties properties_;
    ClientTls tls_;
    SaslLogin login_{properties_};
};

}  // namespace ballast::kafka
