// Creates a TLS context from a client's PEM files, inline PEM, JKS or PKCS#12 stores.
#pragma once

#include "common/base/clock.hpp"
#include "common/kafka_client/client_properties.hpp"
#include "common/tls/context.hpp"

namespace ballast::kafka {

struct ClientTls {
    tls::Context context;
    std::optional<WallTime> expires;  // of the client's certificate, if it has one
};

enum class TlsPeer : std::uint8_t { broker, token_issuer };

// Without a truststore, the host's CAs are trusted. A token issuer may use either. Blocks.
// Errors: invalid.
Result<ClientTls> make_client_tls(const ClientProperties& properties, TlsPeer peer);

}  // namespace ballast::kafka
