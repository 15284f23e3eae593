// How ZooKeeper's servers, and brokers as their clients, meet where the document wants TLS. Pure.
// A certificate of the cluster's authority alone lets nobody in, since clients of Kafka have such
// ones, too: servers and clients also log in, with a password of the cluster's own.
#pragma once

#include <string>
#include <string_view>

#include "agent/config/listener_security.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// Files in the node's folder for secrets, there only where the ensemble has TLS.
constexpr const char* kZooKeeperPassword = "zookeeper.password";
constexpr const char* kZooKeeperJaas = "zookeeper.jaas";
// Is there where a server takes nobody in clear but the agent beside it.
constexpr const char* kZooKeeperAlone = "zookeeper.alone";
constexpr const char* kZooKeeperUser = "ballast";
// Each server's own: with it the agent beside it changes the ensemble's members.
constexpr const char* kZooKeeperSuper = "zookeeper.super";

// Not on the way there, and back.
inline bool takes_only_tls(const document::Security& security) {
    return security.zookeeper_tls && !security.zookeeper_moves;
}

// Into zoo.cfg.
void add_server_security(const document::Security& security, const NodeIdentity& identity,
                         const NodePaths& paths, Properties& out);
// Into server.properties.
void add_client_security(const NodePaths& paths, Properties& out);
// Who may do everything: the credentials of ZooKeeper's scheme "digest", and what a server knows of
// them (DigestAuthenticationProvider.generateDigest).
std::string super_credentials(std::string_view password);
std::string super_digest(std::string_view password);
// What the JVM of either role logs in by.
std::string render_zookeeper_jaas(Role role, std::string_view password);

}  // namespace ballast::agent
