// Where a broker listens for `kafka.listeners`, and where clients are sent.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"

namespace ballast::document {

struct Endpoint {
    std::string host;
    std::uint16_t port = 0;
};

// An internal one is on the node's own address, any other on all addresses of its machine. Brokers
// that share a machine (theirs are loopback addresses) take the port plus their id there.
Endpoint listening_endpoint(const Listener& listener, const std::string& node_address, int id);

// What the broker tells clients. Errors: invalid, where `advertised` makes no host and port.
Result<Endpoint> advertised_endpoint(const Listener& listener, const std::string& node_address,
                                     int id);

// The directory or place in Vault of what a TLS listener presents. It is empty for the certificate
// of the cluster's CA.
const std::string& presented_certificates(const Listener& listener, const Security& security);

// Whether each broker has a Kubernetes Service for it.
bool has_broker_services(const Listener& listener);

// The entries of `brokers` have keys of their own, because each restarts only its broker.
std::vector<Change> address_changes(const Kafka& from, const Kafka& to);
// The broker that such a key is about.
std::optional<int> broker_of_address_key(std::string_view key);

// Gives the brokers that only `source` has the same entries in `target`.
Document with_addresses_of_other_brokers(const Document& source, Document target);

// How clients log in.
struct Login {
    std::string_view word;       // in the document; empty: everybody is let in
    std::string_view mechanism;  // of SASL; empty: none
};
constexpr std::array<Login, 7> kLogins{{{"", ""},
                                        {"mtls", ""},
                                        {"scram-sha-256", "SCRAM-SHA-256"},
                                        {"scram-sha-512", "SCRAM-SHA-512"},
                                        {"plain", "PLAIN"},
                                        {"kerberos", "GSSAPI"},
                                        {"oauthbearer", "OAUTHBEARER"}}};
std::string_view sasl_mechanism(const Listener& listener);
// With a password of Ballast's own making.
bool uses_scram(const Listener& listener);
// SCRAM or PLAIN.
bool uses_password(const Listener& listener);
// The functions above look only at a listener's first type of authentication. This returns one
// copy of the listener for each of its types.
std::vector<Listener> by_authentication(const Listener& listener);
// As in sasl.enabled.mechanisms: "SCRAM-SHA-512,PLAIN".
std::string sasl_mechanisms(const Listener& listener);
bool accepts(const Listener& listener, std::string_view authentication);
bool any_listener_accepts(const Kafka& kafka, std::string_view authentication);
// The listener through which a declared user connects, with only that user's authentication.
std::optional<Listener> listener_of_user(const Document& document, const DeclaredUser& user);
// Errors: invalid, where `bootstrap` is not a host and a port.
Result<Endpoint> bootstrap_endpoint(const Listener& listener);

// That of every broker, as the document or else Ballast has it.
constexpr std::string_view kClients = "clients";
Listener clients_listener(const Kafka& kafka);
// All others of the document.
std::vector<Listener> further_listeners(const Kafka& kafka);
// As Kafka names it: "SASL_SSL".
std::string security_protocol(const Listener& listener);

// As it stands in a document: {name: external, port: 9094, ...}.
std::string to_text(const Listener& listener);

}  // namespace ballast::document
