// `authorization:`, `tls:`, `kerberos:` and `oauth:`.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <span>

#include "common/base/alphanumeric.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/checks.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/listeners.hpp"
#include "common/document/role_settings.hpp"
#include "common/net/address.hpp"

namespace ballast::document {
namespace {

constexpr std::array<std::string_view, 3> kAuthorizerKeys{"authorizer.class.name", "super.users",
                                                          "allow.everyone.if.no.acl.found"};

void check_authorization(const Document& document, Findings& out) {
    if (!document.authorization.is_on) {
        return;
    }
    for (const auto key : kAuthorizerKeys) {
        if (document.kafka.config.contains(std::string(key))) {
            out.add(fmt::format("kafka.config.{}", key), "`authorization:` also sets this key",
                    "remove one of them");
        }
    }
    const auto& users = document.authorization.super_users;
    for (std::size_t i = 0; i < users.size(); ++i) {
        // Kafka parts the list at each ';'.
        if (trim(users[i]).empty() || users[i].contains(';') || has_control_character(users[i])) {
            out.add(fmt::format("authorization.superUsers[{}]", i),
                    fmt::format("'{}' is not a valid principal", users[i]),
                    "use a principal like User:admin");
        }
    }
}

// It stands in JAAS and in krb5.conf.
bool is_plain(std::string_view text) {
    return !text.empty() && is_alphanumeric_or(text, "._-");
}

void check_kerberos(const Security& security, Findings& out) {
    if (!security.realm.empty() && !is_plain(security.realm)) {
        out.add("kerberos.realm", fmt::format("'{}' is not a valid Kerberos realm", security.realm),
                "use a realm like EXAMPLE.ORG");
    }
    for (std::size_t i = 0; i < security.kdcs.size(); ++i) {
        const auto& kdc = security.kdcs[i];
        const auto colon = kdc.find(':');
        const auto port = parse_integer(colon == std::string::npos ? "88" : kdc.substr(colon + 1));
        if (!is_plain(kdc.substr(0, colon)) || !port || *port < 1 || *port > UINT16_MAX) {
            out.add(fmt::format("kerberos.kdc[{}]", i),
                    fmt::format("'{}' is not a valid KDC address", kdc),
                    "use host or host:port, like kdc.example.org");
        }
    }
}

void check_oauth(const Security& security, Findings& out) {
    const auto& keys = security.oauth_keys;
    if (!keys.empty() && !keys.starts_with("https://") && !keys.starts_with("http://") &&
        !keys.starts_with("file:///")) {
        out.add("oauth.keys", fmt::format("'{}' is not a URL", keys),
                "use the URL of the issuer's JWKS, like https://login.example.org/keys");
    }
}

// By their beginnings: what `tls.zookeeper` sets in zoo.cfg and in server.properties.
constexpr std::array<std::string_view, 9> kOfZooKeeperTls{"ssl.",
                                                          "sslQuorum",
                                                          "portUnification",
                                                          "client.certReload",
                                                          "serverCnxnFactory",
                                                          "authProvider.",
                                                          "enforce.auth",
                                                          "quorum.auth.",
                                                          "sessionRequireClientSASLAuth"};
constexpr std::array<std::string_view, 2> kOfItsClients{"zookeeper.ssl.",
                                                        "zookeeper.clientCnxnSocket"};

void refuse_keys(std::string_view role, const std::map<std::string, std::string>& config,
                 std::span<const std::string_view> beginnings, Findings& out) {
    for (const auto& [key, value] : config) {
        if (std::ranges::any_of(beginnings,
                                [&](std::string_view begin) { return key.starts_with(begin); })) {
            out.add(fmt::format("{}.config.{}", role, key), "`tls.zookeeper` also sets this key",
                    "remove one of them");
        }
    }
}

// Those before keep the certificate that they started with: it would end one day, and with it each
// new connection.
bool renews_certificates(const std::string& zookeeper) {
    const auto parts = split(zookeeper, '.');
    return parts.size() == 3 && (parts[1] == "9" || parse_integer(parts[2]).value_or(0) >= 5);
}

void check_zookeeper_tls(const Document& document, Findings& out) {
    if (!has_zookeeper_tls(document.security, Role::zookeeper)) {
        return;
    }
    if (!renews_certificates(document.zookeeper.version)) {
        out.add("zookeeper.version",
                fmt::format("`tls.zookeeper` needs ZooKeeper 3.8.5 or later, which reloads "
                            "certificates without a restart; {}",
                            document.zookeeper.version.empty()
                                ? "the version bundled with Kafka is older"
                                : document.zookeeper.version + " does not"),
                "use 3.8.6, and run `./quickstart --zookeeper 3.8.6 --no-up` on each host");
    }
    refuse_keys("zookeeper", document.zookeeper.config, kOfZooKeeperTls, out);
    refuse_keys("kafka", document.kafka.config, kOfItsClients, out);
}

// What a listener's way to log in needs beside the listener.
void check_needs(const Document& document, Findings& out) {
    const auto& security = document.security;
    const auto asks_for = [&](std::string_view login) {
        return any_listener_accepts(document.kafka, login);
    };
    if (asks_for("kerberos") && (security.realm.empty() || security.keytab.empty())) {
        out.add(security.realm.empty() ? "kerberos.realm" : "kerberos.keytab",
                "is missing, but a listener uses Kerberos authentication",
                "add kerberos: {realm: EXAMPLE.ORG, keytab: \"/etc/kafka/{node}.keytab\"}");
    }
    if (asks_for("oauthbearer") && security.oauth_keys.empty()) {
        out.add("oauth.keys", "is missing, but a listener uses OAuth authentication",
                "add oauth: {keys: https://login.example.org/keys}");
    }
}

void check_replication(const Document& document, Findings& out) {
    const auto& security = document.security;
    if (security.replication_port != ports::kReplication &&
        security.replication_port != ports::kReplicationMoved) {
        out.add("tls.replicationPort",
                fmt::format("{} is not a valid inter-broker port", security.replication_port),
                "remove it; Ballast sets it when it switches a running cluster to or from "
                "inter-broker TLS");
    }
    if (security.controller_port != ports::kController &&
        security.controller_port != ports::kControllerMoved) {
        out.add("tls.controllerPort",
                fmt::format("{} is not a valid controller port", security.controller_port),
                "remove it; Ballast sets it when it switches a running cluster to or from "
                "inter-broker TLS");
    }
}

}  // namespace

std::string path_for(std::string path, std::string_view node) {
    boost::replace_all(path, "{node}", node);
    return path;
}

void check_security(const Document& document, Findings& out) {
    check_authorization(document, out);
    check_vault(document, out);
    check_kerberos(document.security, out);
    check_oauth(document.security, out);
    check_needs(document, out);
    check_replication(document, out);
    check_zookeeper_tls(document, out);
}

}  // namespace ballast::document
