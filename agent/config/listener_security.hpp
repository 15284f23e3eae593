// Who gets into a broker, and what they may do there, as keys of server.properties. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "agent/config/node_paths.hpp"
#include "agent/config/server_properties.hpp"
#include "common/tls/node_files.hpp"

namespace ballast::agent {

using Properties = std::map<std::string, std::string>;

// Files in the node's folder for secrets: key and certificate in one, and the authority whose
// certificates count. Of the node itself, and of clients' listeners that have others.
struct CertificateStore {
    const char* pair;
    const char* authority;
};
constexpr CertificateStore kOwnStore{.pair = "listener.pem", .authority = "listener-ca.pem"};
constexpr CertificateStore kGivenStore{.pair = tls::kClientsPair,
                                       .authority = tls::kClientsAuthority};
constexpr const char* kKeytab = "kerberos.keytab";
// Is there where clients have to log in on 9092.
constexpr const char* kClientsLogIn = "clients.log-in";

// "${dir:/run/ballast/demo/kafka-0:agent.jaas}": the value is what the file holds.
std::string secret(const NodePaths& paths, std::string_view file);

// "kafka/broker-0.example.org@EXAMPLE.ORG": whom clients ask the KDC for. `host` is where they find
// the broker.
std::string kerberos_principal(const document::Document& document, std::string_view host);
// krb5.conf; empty: that of the machine counts.
std::string render_krb5_conf(const document::Security& security);

// CLIENTS and REPLICATION; AGENT is always the same.
std::string own_protocols(const document::Document& document, ReplicationSecurity replication);
void add_brokers_login(const document::Document& document, const NodePaths& paths,
                       ReplicationSecurity replication, Properties& out);
void add_clients_login(const document::Document& document, const document::Listener& listener,
                       std::string_view host, const NodePaths& paths, Properties& out);
// With our own super users among the document's.
void add_authorizer(const document::Document& document, const NodeIdentity& identity,
                    ReplicationSecurity replication, Properties& out);

// Controllers are met as brokers meet each other: by their login, and over TLS where they have it.
void add_controllers_login(const document::Document& document, const NodePaths& paths,
                           Properties& out);

// Before Kafka 4.3, no request makes a dedicated controller reload its certificate (KAFKA-18928).
// The controller listener then gets an SSL engine factory that watches the files.
bool controllers_reload_themselves(const document::Document& document);

// Whether server.properties names a class of agent/extensions. They are in kExtensions, below the
// node's folder for secrets: that path is known to have no ':', which a class path cannot hold.
bool needs_extensions(const document::Document& document, Role role);
constexpr const char* kExtensions = "classes";

constexpr const char* kZooKeeperAuthorizer = "kafka.security.authorizer.AclAuthorizer";
constexpr const char* kControllersAuthorizer =
    "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

}  // namespace ballast::agent
