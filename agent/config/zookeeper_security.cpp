#include "agent/config/zookeeper_security.hpp"

#include <fmt/format.h>
#include <openssl/sha.h>

#include <array>

#include "common/base/base64.hpp"
#include "common/cluster/ports.hpp"
#include "common/cluster/roles.hpp"
#include "common/net/address.hpp"

namespace ballast::agent {

void add_server_security(const document::Security& security, const NodeIdentity& identity,
                         const NodePaths& paths, Properties& out) {
    const std::string speaks_tls = security.zookeeper_tls ? "true" : "false";
    const std::string takes_only_it = takes_only_tls(security) ? "true" : "false";
    out.insert({
        {"secureClientPort", std::to_string(ports::kZooKeeperTls)},
        {"secureClientPortAddress", listen_address(identity.address)},
        {"serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory"},
        // Clients' certificates it would check by the authority that it knew at its start.
        {"ssl.clientAuth", "none"},
        {"client.certReload", "true"},
        {"authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider"},
        {"enforce.auth.enabled", takes_only_it},
        {"enforce.auth.schemes", "sasl"},
        {"sslQuorum", speaks_tls},
        {"portUnification", security.zookeeper_moves ? "true" : "false"},
        {"sslQuorumReloadCertFiles", "true"},
        // A server that comes has any address of its machine; it is known by its login.
        {"ssl.quorum.hostnameVerification", "false"},
        {"quorum.auth.enableSasl", "true"},
        {"quorum.auth.learnerRequireSasl", speaks_tls},
        {"quorum.auth.serverRequireSasl", takes_only_it},
    });
    for (const auto* of : {"ssl.", "ssl.quorum."}) {
        out[fmt::format("{}keyStore.location", of)] = paths.secrets / kOwnStore.pair;
        out[fmt::format("{}trustStore.location", of)] = paths.secrets / kOwnStore.authority;
    }
}

void add_client_security(const NodePaths& paths, Properties& out) {
    out["zookeeper.ssl.client.enable"] = "true";
    out["zookeeper.clientCnxnSocket"] = "org.apache.zookeeper.ClientCnxnSocketNetty";
    // Read again at each connection.
    out["zookeeper.ssl.truststore.location"] = paths.secrets / kOwnStore.authority;
    out["zookeeper.ssl.truststore.type"] = "PEM";
}

std::string super_credentials(std::string_view password) {
    return fmt::format("super:{}", password);
}

std::string super_digest(std::string_view password) {
    const auto credentials = super_credentials(password);
    std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
    SHA1(reinterpret_cast<const unsigned char*>(credentials.data()), credentials.size(),
         digest.data());
    return "super:" + to_base64({reinterpret_cast<const char*>(digest.data()), digest.size()});
}

std::string render_zookeeper_jaas(Role role, std::string_view password) {
    constexpr std::string_view kModule = "org.apache.zookeeper.server.auth.DigestLoginModule";
    const auto client = [&](std::string_view section) {
        return fmt::format("{} {{ {} required username=\"{}\" password=\"{}\"; }};\n", section,
                           kModule, kZooKeeperUser, password);
    };
    const auto server = [&](std::string_view section) {
        return fmt::format("{} {{ {} required user_{}=\"{}\"; }};\n", section, kModule,
                           kZooKeeperUser, password);
    };
    return runs_kafka(role) ? client("Client")
                            : server("Server") + server("QuorumServer") + client("QuorumLearner");
}

}  // namespace ballast::agent
