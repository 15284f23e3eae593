// Logs in on a connection with the SASL mechanism of a client.properties file.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include "common/kafka/exchange.hpp"
#include "common/kafka_client/oauth.hpp"

namespace ballast::kafka {

// Any thread may use it.
class SaslLogin {
  public:
    // The properties outlive this.
    explicit SaslLogin(const ClientProperties& properties) : properties_(properties) {}

    // Errors: refused, invalid, and those of the exchange.
    boost::asio::awaitable<Result<void>> log_in(Exchange& exchange, std::string host,
                                                CallLimit limit);

  private:
    const ClientProperties& properties_;
    BearerToken token_;                   // Only the worker uses it.
    boost::asio::thread_pool worker_{1};  // for key derivation, the KDC and the token endpoint

    boost::asio::awaitable<Result<void>> use_password(Exchange& exchange, CallLimit limit);
    boost::asio::awaitable<Result<void>> use_token(Exchange& exchange, CallLimit limit);
    boost::asio::awaitable<Result<void>> use_kerberos(Exchange& exchange, std::string host,
                                                      CallLimit limit);
};

}  // namespace ballast::kafka
