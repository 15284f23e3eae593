// Creates a TLS context from a client's PEM files, inline PEM, JKS or PKCS#12 stores.
#pragma once

#include <functional>
#include "common/base/clock.hpp"
#include "common/kafka_client/client_properties.hpp"
#include "common/tls/context.hpp"

namespace ballast::kafka {

struct ClientTls {
    tls::Context context;
    // When the client's certificate expires. Of several, it is the one that was last presented.
    std::function<std::optional<WallTime>()> expires = [] { return std::nullopt; };
};

enum class TlsPeer : std::uint8_t { broker, token_issuer };

// Without a truststore, the host's CAs are trusted. A token issuer without its own
// truststore may use either. Blocks. Errors: invalid.
Result<ClientTls> make_client_tls(const ClientProperties& properties, TlsPeer peer);

// What to do about this error of OpenSSL. It continues the error's sentence.
std::string_view tls_advice(std::string_view error);

}  // namespace ballast::kafka
