#include "agent/config/listener_security.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iomanip>
#include <sstream>

#include "agent/config/remote_index.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"
#include "common/document/protocol_version.hpp"

namespace ballast::agent {
namespace {

using document::Document;
using document::Listener;

// Kafka's own keys for one listener.
class ListenerKeys {
  public:
    ListenerKeys(std::string_view listener, Properties& out) : listener_(listener), out_(out) {}
    void set(std::string_view key, std::string value) {
        out_[fmt::format("listener.name.{}.{}", listener_, key)] = std::move(value);
    }
    void set_inter_broker_login(const NodePaths& paths) {
        set("sasl.enabled.mechanisms", "PLAIN");
        set("plain.sasl.jaas.config", secret(paths, "replication.jaas"));
        if (paths.has_rotated_password) {
            set("plain.sasl.server.callback.handler.class", "ballast.RotatedPasswordCheck");
        }
    }

    // The files change under a running broker.
    void set_stores(const Document& document, const NodePaths& paths,
                    const CertificateStore& store) {
        // Otherwise Kafka refuses a renewed certificate with another subject or fewer SANs. The
        // agent checks for the names that matter (agent/secrets/tls_ports.hpp).
        for (const auto* const key : {"ssl.allow.dn.changes", "ssl.allow.san.changes"}) {
            if (!listener_setting(with_shared_listener_settings(document), listener_, key)) {
                set(key, "true");
            }
        }
        set("ssl.keystore.type", "PEM");
        set("ssl.keystore.location", paths.secrets / store.pair);
        set("ssl.truststore.type", "PEM");
        set("ssl.truststore.location", paths.secrets / store.authority);
    }

  private:
    std::string_view listener_;
    Properties& out_;
};

std::string in_quotes(std::string_view text) {
    return (std::ostringstream() << std::quoted(text)).str();
}

// An empty element between two ';' would stop the broker's authorizer.
std::string with_user(std::string_view users, std::string_view user) {
    users = trim(users);
    while (users.ends_with(';')) {
        users = trim(users.substr(0, users.size() - 1));
    }
    return fmt::format("{}{}{}", users, users.empty() ? "" : ";", user);
}

std::string service_name(const Document& document) {
    const auto own = document.kafka.config.find("sasl.kerberos.service.name");
    return own == document.kafka.config.end() ? "kafka" : own->second;
}

// It only takes clients in: so it starts also while no KDC answers, and needs no ticket later.
std::string kerberos_jaas(const Document& document, std::string_view host, const NodePaths& paths) {
    return fmt::format(
        "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true "
        "isInitiator=false keyTab={} principal={};",
        in_quotes((paths.secrets / kKeytab).string()),
        in_quotes(kerberos_principal(document, host)));
}

void add_oauth(const document::Security& security, ListenerKeys& keys, Properties& out) {
    constexpr const char* kPackage = "org.apache.kafka.common.security.oauthbearer";
    keys.set("oauthbearer.sasl.jaas.config",
             fmt::format("{}.OAuthBearerLoginModule required;", kPackage));
    keys.set("oauthbearer.sasl.server.callback.handler.class",
             fmt::format("{}.OAuthBearerValidatorCallbackHandler", kPackage));
    out["sasl.oauthbearer.jwks.endpoint.url"] = security.oauth_keys;
    if (!security.oauth_issuer.empty()) {
        out["sasl.oauthbearer.expected.issuer"] = security.oauth_issuer;
    }
    if (!security.oauth_audience.empty()) {
        out["sasl.oauthbearer.expected.audience"] = security.oauth_audience;
    }
}

constexpr const char* kScramJaas =
    "org.apache.kafka.common.security.scram.ScramLoginModule required;";

// The handler finds the broker's SCRAM credentials through the AGENT listener (agent/extensions).
void add_plain(ListenerKeys& keys, Properties& out) {
    keys.set("plain.sasl.jaas.config",
             "org.apache.kafka.common.security.plain.PlainLoginModule required;");
    keys.set("plain.sasl.server.callback.handler.class", "ballast.PlainPasswordCheck");
    ListenerKeys agent("agent", out);
    agent.set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
    agent.set("scram-sha-256.sasl.jaas.config", kScramJaas);
    agent.set("scram-sha-512.sasl.jaas.config", kScramJaas);
}

}  // namespace

std::string secret(const NodePaths& paths, std::string_view file) {
    return fmt::format("${{dir:{}:{}}}", paths.secrets.string(), file);
}

std::string kerberos_principal(const Document& document, std::string_view host) {
    return fmt::format("{}/{}@{}", service_name(document), host, document.security.realm);
}

// Names are taken as they are: a KDC knows a broker by the name that its clients use.
std::string render_krb5_conf(const document::Security& security) {
    if (security.realm.empty() || security.kdcs.empty()) {
        return {};
    }
    auto out = fmt::format(
        "[libdefaults]\n  default_realm = {0}\n  dns_lookup_kdc = false\n"
        "  dns_lookup_realm = false\n  dns_canonicalize_hostname = false\n  rdns = false\n"
        "  udp_preference_limit = 1\n[realms]\n  {0} = {{\n",
        security.realm);
    for (const auto& kdc : security.kdcs) {
        out += fmt::format("    kdc = {}\n", kdc);
    }
    return out + "  }\n";
}

std::string own_protocols(const Document& document, ReplicationSecurity replication) {
    auto out = fmt::format("CLIENTS:{},", security_protocol(clients_listener(document.kafka)));
    for (const auto& listener : brokers_listeners(document.security)) {
        out += fmt::format("{}:{}{},", listener.name,
                           replication == ReplicationSecurity::sasl ? "SASL_" : "",
                           listener.tls ? "SSL" : "PLAINTEXT");
    }
    return out + "AGENT:SASL_PLAINTEXT";
}

void add_brokers_login(const Document& document, const NodePaths& paths,
                       ReplicationSecurity replication, Properties& out) {
    for (const auto& listener : brokers_listeners(document.security)) {
        const auto name = to_lower(listener.name);
        ListenerKeys keys(name, out);
        if (listener.tls) {
            keys.set_stores(document, paths, kOwnStore);
        }
        if (replication == ReplicationSecurity::sasl) {
            out["sasl.mechanism.inter.broker.protocol"] = "PLAIN";
            keys.set_inter_broker_login(paths);
        }
    }
}

void add_controllers_login(const Document& document, const NodePaths& paths, Properties& out) {
    out["sasl.mechanism.controller.protocol"] = "PLAIN";
    for (const auto& listener : controller_listeners(document.security)) {
        out["listener.security.protocol.map"] +=
            fmt::format(",{}:SASL_{}", listener.name, listener.tls ? "SSL" : "PLAINTEXT");
        const auto name = to_lower(listener.name);
        ListenerKeys keys(name, out);
        keys.set_inter_broker_login(paths);
        if (listener.tls) {
            keys.set_stores(document, paths, kOwnStore);
        }
        if (listener.tls && controllers_reload_themselves(document)) {
            keys.set("ssl.engine.factory.class", "ballast.ReloadingSslEngineFactory");
        }
    }
}

bool controllers_reload_themselves(const Document& document) {
    const auto minor = document::minor_version(document.kafka.version);
    const auto needs_factory = [&](const document::BrokersListener& listener) {
        return listener.tls &&
               !listener_setting(with_shared_listener_settings(document), to_lower(listener.name),
                                 "ssl.engine.factory.class");
    };
    return document.controllers.replicas > 0 &&
           (minor.starts_with("3.") || minor == "4.0" || minor == "4.1" || minor == "4.2") &&
           std::ranges::any_of(controller_listeners(document.security), needs_factory);
}

bool needs_extensions(const Document& document, Role role) {
    const auto has_class = [&](const Listener& listener) {
        return gets_client_builder(document, listener) || accepts(listener, "plain");
    };
    return role != Role::zookeeper &&
           (controllers_reload_themselves(document) ||
            (role == Role::kafka && index_logs_in_as_broker(document)) ||
            (role == Role::kafka && std::ranges::any_of(document.kafka.listeners, has_class)));
}

void add_clients_login(const Document& document, const Listener& listener, std::string_view host,
                       const NodePaths& paths, Properties& out) {
    ListenerKeys keys(listener.name, out);
    if (listener.tls) {
        keys.set_stores(document, paths,
                        document.security.certificates.empty() ? kOwnStore : kGivenStore);
        // The truststore stays, so that a public CA never vouches for clients.
        if (!listener.certificates.empty()) {
            keys.set("ssl.keystore.location", paths.secrets / tls::listener_pair(listener.name));
        }
        keys.set("ssl.client.auth", listener.authentication == "mtls" ? "required" : "none");
    }
    if (listener.authentication == "mtls") {
        keys.set(document::kMappingRulesKey, mapping_rules(document, listener.name));
    }
    if (gets_client_builder(document, listener)) {
        keys.set("principal.builder.class", "ballast.ClientPrincipalBuilder");
    }
    if (!sasl_mechanism(listener).empty()) {
        keys.set("sasl.enabled.mechanisms", sasl_mechanisms(listener));
    }
    for (const auto& way : by_authentication(listener)) {
        if (uses_scram(way)) {
            keys.set(way.authentication + ".sasl.jaas.config", kScramJaas);
        } else if (way.authentication == "plain") {
            add_plain(keys, out);
        } else if (way.authentication == "kerberos") {
            out["sasl.kerberos.service.name"] = service_name(document);
            keys.set("gssapi.sasl.jaas.config", kerberos_jaas(document, host, paths));
        } else if (way.authentication == "oauthbearer") {
            add_oauth(document.security, keys, out);
        }
    }
}

void add_authorizer(const Document& document, const NodeIdentity& identity,
                    ReplicationSecurity replication, Properties& out) {
    const auto& authorization = document.authorization;
    std::string users;
    if (authorization.is_on) {
        const bool reads_zookeeper = identity.role == Role::kafka && !identity.has_left_zookeeper();
        out["authorizer.class.name"] =
            reads_zookeeper ? kZooKeeperAuthorizer : kControllersAuthorizer;
        out["allow.everyone.if.no.acl.found"] = authorization.allow_everyone ? "true" : "false";
        for (const auto& user : authorization.super_users) {
            users = with_user(users, fmt::format("{}{}", user.contains(':') ? "" : "User:", user));
        }
    } else if (const auto set = document.kafka.config.find("super.users");
               set != document.kafka.config.end()) {
        users = set->second;
    }
    users = with_user(users, fmt::format("User:{}", kAgentUser));
    // An authorizer lets nobody fetch or lead who is only ANONYMOUS.
    out["super.users"] = replication == ReplicationSecurity::sasl
                             ? with_user(users, fmt::format("User:{}", kBrokerUser))
                             : users;
}

}  // namespace ballast::agent
