#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/broker_ids.hpp"
#include "common/document/checks.hpp"
#include "common/document/listeners.hpp"
#include "common/document/members.hpp"
#include "common/net/address.hpp"

namespace ballast::document {
namespace {

constexpr std::array<std::string_view, 2> kOwnNames{"replication", "agent"};
constexpr std::array<std::string_view, 6> kTypes{"internal", "nodeport", "loadbalancer",
                                                 "name",     "tlsroute", "clusterip"};
// Brokers of one machine add their ids.
constexpr int kHighestPort = 65'000;

void check_name(const std::string& key, const std::vector<Listener>& all, std::size_t at,
                Findings& out) {
    const auto& name = all[at].name;
    const auto is_first = [&](const Listener& other) { return other.name == name; };
    if (name.empty() || name.size() > 11 ||
        !std::ranges::all_of(name, [](char c) { return (c >= 'a' && c <= 'z') || is_digit(c); })) {
        out.add(key, fmt::format("'{}' is not a valid listener name", name),
                "use 1 to 11 characters from a-z and 0-9, like external");
    } else if (std::ranges::find(kOwnNames, name) != kOwnNames.end()) {
        out.add(key, fmt::format("the name '{}' is reserved for a built-in listener", name),
                "use another name, like external");
    } else if (std::ranges::find_if(all, is_first) - all.begin() != static_cast<long>(at)) {
        out.add(key, fmt::format("'{}' appears twice", name), "give each listener its own name");
    }
}

// Of any node or the coordinator: on a laptop they share the machine.
std::string_view own_use(int port) {
    std::vector<std::span<const ListenPort>> tables{ports::kOfAgent, ports::kOfCoordinator};
    for (const auto role : kZooKeepersRoles) {
        tables.push_back(kRoles[role].ports);
    }
    for (const auto& table : tables) {
        const auto own = std::ranges::find(table, port, &ListenPort::port);
        if (own != table.end()) {
            return own->purpose;
        }
    }
    return {};
}

void check_port(const std::string& key, const std::vector<Listener>& all, std::size_t at,
                Findings& out) {
    const int port = all[at].port;
    if (all[at].name == kClients) {
        if (port != ports::kBroker || all[at].type != kTypes.front()) {
            out.add(key, "`clients` is the built-in internal listener on 9092",
                    "set port: 9092 and type: internal, or use another name");
        }
    } else if (port < 1 || port > kHighestPort) {
        out.add(key, fmt::format("{} is not a valid listener port", port),
                fmt::format("use 1 to {}, like 9094", kHighestPort));
    } else if (const auto use = own_use(port); !use.empty()) {
        out.add(key, fmt::format("port {} is reserved by Ballast ({})", port, use),
                "use another port, like 9094");
    } else if (std::ranges::find(all, port, &Listener::port) - all.begin() !=
               static_cast<long>(at)) {
        out.add(key, fmt::format("port {} appears twice", port), "give each listener its own port");
    }
}

void check_authentication(const std::string& key, const Listener& listener, Findings& out) {
    if (std::ranges::find(kLogins, listener.authentication, &Login::word) == kLogins.end()) {
        out.add(key,
                fmt::format("'{}' is not a supported authentication type", listener.authentication),
                "use none, mtls, scram-sha-256, scram-sha-512, plain, kerberos or oauthbearer");
    } else if (listener.authentication == "mtls" && !listener.tls) {
        out.add(key, "clients can present a certificate only over TLS", "add tls: true");
    }
}

void check_mechanisms(const std::string& key, const Listener& listener, Findings& out) {
    if (listener.more_mechanisms.size() >= kLogins.size()) {
        out.add(key, "the list has too many entries", "list each SASL mechanism once");
        return;
    }
    const auto known = out.size();
    std::set<std::string> seen;
    for (const auto& way : by_authentication(listener)) {
        check_authentication(key, way, out);
        if (out.size() != known || listener.more_mechanisms.empty()) {
            return;
        }
        if (sasl_mechanism(way).empty()) {
            out.add(key, "only SASL mechanisms can share a port",
                    "use another listener for mtls, or for clients without authentication");
        } else if (!seen.insert(way.authentication).second) {
            out.add(key, fmt::format("{} appears twice", way.authentication),
                    "list each SASL mechanism once");
        }
    }
}

void check_bootstrap(const std::string& key, const Listener& listener, Findings& out) {
    const auto endpoint = bootstrap_endpoint(listener);
    if (!listener.bootstrap.empty() && !endpoint) {
        out.add(key, endpoint.error().message,
                "use the host:port that leads to any broker, like \"kafka.example.com:9094\"");
    }
}

void check_certificates(const std::string& key, const Listener& listener, Findings& out) {
    if (listener.certificates.starts_with("vault:")) {
        out.add(key, "a listener's own certificate cannot come from Vault",
                "use a directory, or set tls.certificates for all listeners");
    } else if (!listener.certificates.empty() && !listener.tls) {
        out.add(key, "a listener without TLS presents no certificate", "add tls: true");
    } else {
        check_path(key, listener.certificates, out);
    }
}

// An entry may be for a broker that is added later.
void check_broker_addresses(const std::string& key, const Listener& listener, Findings& out) {
    if (listener.type == kTypes.front() && !listener.brokers.empty()) {
        out.add(key, "an internal listener always advertises its node's own address",
                "remove it, or set type: name");
        return;
    }
    for (const auto& entry : listener.brokers) {
        const auto endpoint = advertised_endpoint(listener, {}, entry.first);
        if (entry.first < 0 || !endpoint) {
            out.add(key,
                    fmt::format("for broker {}: {}", entry.first,
                                endpoint ? "an ID cannot be negative" : endpoint.error().message),
                    "use entries like {id: 0, advertised: \"192.0.2.17:9094\"}");
            return;
        }
    }
}

using Owners = std::map<std::string, int>;  // endpoint -> broker

void check_advertised(const std::string& key, const Listener& listener,
                      const std::vector<int>& brokers, Owners& owners, Findings& out) {
    constexpr const char* kHint =
        "use the host:port at which clients reach each broker, like "
        "\"broker-{id}.example.com:{port}\" or \"node.example.com:32090+{id}\"";
    if (listener.type == kTypes.front()) {
        if (!listener.advertised.empty()) {
            out.add(key, "an internal listener always advertises its node's own address",
                    "remove it, or set type: name");
        }
        return;
    }
    if (listener.advertised.empty() && listener.brokers.empty()) {
        out.add(key, "this type of listener requires an advertised address", kHint);
        return;
    }
    for (const int id : brokers) {
        if (listener.advertised.empty() && !listener.brokers.contains(id)) {
            out.add(key, fmt::format("broker {} has no address on listener {}", id, listener.name),
                    fmt::format("first add {{id: {}, advertised: \"HOST:PORT\"}} to the listener's "
                                "`brokers`, or set `advertised` for all brokers",
                                id));
            return;
        }
        const auto endpoint = advertised_endpoint(listener, {}, id);
        if (!endpoint) {
            out.add(key, fmt::format("for broker {}: {}", id, endpoint.error().message), kHint);
            return;
        }
        const auto text = with_port(to_lower(endpoint->host), endpoint->port);
        const auto [owner, is_new] = owners.emplace(text, id);
        if (!is_new) {
            out.add(key,
                    owner->second == id
                        ? fmt::format("{} is already advertised by another listener of broker {}",
                                      text, id)
                        : fmt::format("{} would be advertised by both broker {} and broker {}, so "
                                      "clients would reach the wrong broker",
                                      text, owner->second, id),
                    kHint);
            return;
        }
    }
}

}  // namespace

void check_listeners(const Kafka& kafka, Findings& out) {
    constexpr std::size_t kMost = 20;
    if (kafka.listeners.size() > kMost) {
        out.add("kafka.listeners", fmt::format("{} listeners are too many", kafka.listeners.size()),
                fmt::format("use at most {}", kMost));
        return;
    }
    Document members;
    members.kafka.replicas = std::clamp(kafka.replicas, kafka.pools.empty() ? 1 : 0, kMostBrokers);
    members.kafka.pools = kafka.pools;
    members.kafka.removed = kafka.removed;
    const auto brokers = ids_of(members, Role::kafka);
    Owners owners;
    for (std::size_t i = 0; i < kafka.listeners.size(); ++i) {
        const auto& listener = kafka.listeners[i];
        const auto key = fmt::format("kafka.listeners[{}]", i);
        check_name(key + ".name", kafka.listeners, i, out);
        check_port(key + ".port", kafka.listeners, i, out);
        check_mechanisms(key + ".authentication", listener, out);
        check_bootstrap(key + ".bootstrap", listener, out);
        check_certificates(key + ".certificates", listener, out);
        const auto known = out.size();
        check_broker_addresses(key + ".brokers", listener, out);
        const bool has_usable_entries = out.size() == known;
        if (listener.type == "tlsroute" && !listener.tls) {
            out.add(key + ".type", "a Gateway routes connections by their TLS server name",
                    "add tls: true");
        }
        if (std::ranges::find(kTypes, listener.type) == kTypes.end()) {
            out.add(
                key + ".type", fmt::format("'{}' is not a valid listener type", listener.type),
                "use one of " + join(std::vector<std::string>(kTypes.begin(), kTypes.end()), ", "));
        } else if (has_usable_entries) {
            check_advertised(key + ".advertised", listener, brokers, owners, out);
        }
    }
}

}  // namespace ballast::document
