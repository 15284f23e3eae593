// TLS contexts from PEM files: mTLS on both sides, TLS 1.2 or newer, no tickets or renegotiation.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>

#include "common/base/result.hpp"

namespace boost::asio::ssl {
class context;  // NOLINT(readability-identifier-naming): Boost's
}

namespace ballast::tls {

struct Files {
    std::filesystem::path ca;           // the only certificates trusted
    std::filesystem::path certificate;  // empty: a client that shows none
    std::filesystem::path key;
};

using Context = std::shared_ptr<boost::asio::ssl::context>;

enum class ClientCertificate : std::uint8_t { required, optional };

// For servers: a peer with a certificate of another CA is refused in the handshake, and one without
// where it is required.
// Errors of both: not_found, io, invalid; each names the file.
Result<Context> server_context(const Files& files,
                               ClientCertificate clients = ClientCertificate::required);
// For clients: the server must show a certificate of our CA; that it is the address connected to
// is checked per connection (common/http/client.hpp does).
Result<Context> client_context(const Files& files);
// It accepts any server, so it is only for probes that send nothing secret and trust no answer.
Context probe_context();

}  // namespace ballast::tls
