// TLS for a client that knows only the fingerprint of the server's CA.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/tls/context.hpp"

namespace ballast::tls {

// Verifies nothing. Use it only to fetch the CA certificates, and never to send a secret.
Context unverified_context();

// Trusts only these CA certificates in PEM, and presents no certificate. Errors: invalid.
Result<Context> pinned_context(const std::string& trusted);

}  // namespace ballast::tls
