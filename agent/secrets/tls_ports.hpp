// A node's TLS ports, and whether a certificate would work on them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agent/secrets/listener_secrets.hpp"
#include "common/document/tls_settings.hpp"

namespace ballast::agent {

struct TlsPort {
    std::string name;  // of the listener
    std::uint16_t port = 0;
    std::string host;  // that its clients connect to
    ListenerStore store;
    std::string client_pair;  // The port accepts the certificate in this file from a client.
};

std::vector<TlsPort> tls_ports(const document::Document& document, const NodeFolder& folders,
                               const NodeIdentity& identity);

// The certificates of a PEM file, without a key that precedes them. Empty if it cannot be read.
std::string certificates_in(const std::filesystem::path& file);

// Why a Kafka listener with the certificate in `pem` cannot complete any handshake.
std::optional<document::HandshakeProblem> handshake_problem(const document::Document& document,
                                                            const TlsPort& port,
                                                            std::string_view pem);

// Refuses renewed certificates in this store that would lock out clients which the present ones
// serve: the advertised host is missing, or the key fits no cipher suite. Errors: refused with code
// CERTIFICATES_UNUSABLE.
Result<void> check_renewed_certificates(const document::Document& document,
                                        const NodeFolder& folders, const NodeIdentity& identity,
                                        const ListenerStore& store, WallTime now);

// Refuses a new configuration under which a listener cannot complete a handshake, unless it cannot
// under the present one either. Errors: refused with code TLS_HANDSHAKE_FAILS.
Result<void> check_offered_tls(const document::Document& present, const document::Document& offered,
                               const NodeFolder& folders, const NodeIdentity& identity);

constexpr const char* kHandshakeFails = "TLS_HANDSHAKE_FAILS";

}  // namespace ballast::agent
