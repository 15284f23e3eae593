// Certificates and keys as people and other programs save them, checked, and written as Java reads
// them.
#pragma once

#include <string>

#include "common/base/clock.hpp"
#include "common/tls/context.hpp"

namespace ballast::tls {

struct ServerPair {
    std::string pair;       // the key in PKCS#8 and behind it the certificates, in PEM
    std::string authority;  // whose certificates count, in PEM
};

// tls.crt, tls.key and ca.crt in a folder, as in a Kubernetes Secret. ACME issuers provide no
// ca.crt, or an empty one: `ca` is tls.crt then, which verifies this server and no client.
// Without tls.crt, the files are keystore.p12 or keystore.jks, and likewise a truststore.
Files files_in(const std::filesystem::path& folder);

// By its extension.
bool is_java_store(const std::filesystem::path& file);

// Errors: not_found, io; refused, with the file and what it lacks to convince a client at `now`.
Result<ServerPair> read_server_pair(const Files& files, WallTime now);

}  // namespace ballast::tls
