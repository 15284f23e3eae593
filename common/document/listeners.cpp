#include "common/document/listeners.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>

#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/document/members.hpp"
#include "common/document/security_mode.hpp"
#include "common/net/address.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::document {
namespace {

constexpr std::string_view kInternal = "internal";
constexpr std::string_view kListenerKeys = "kafka.listeners.";

// "9094", or a sum: "32090+11". Empty where it is no port.
std::optional<std::uint16_t> parse_port(std::string_view text) {
    std::int64_t sum = 0;
    for (const auto part : split(text, '+')) {
        const auto number = parse_integer(part);
        if (!number || *number < 0 || *number > UINT16_MAX) {
            return std::nullopt;
        }
        sum += *number;
    }
    return sum >= 1 && sum <= UINT16_MAX ? std::optional(static_cast<std::uint16_t>(sum))
                                         : std::nullopt;
}

std::string brokers_text(const Listener& listener) {
    std::vector<std::string> entries;
    entries.reserve(listener.brokers.size());
    for (const auto& [id, address] : listener.brokers) {
        entries.push_back(fmt::format("{{id: {}, advertised: {}}}", id, yaml::quote(address)));
    }
    return entries.empty() ? "" : fmt::format(", brokers: [{}]", join(entries, ", "));
}

}  // namespace

Endpoint listening_endpoint(const Listener& listener, const std::string& node_address, int id) {
    const auto port = static_cast<std::uint16_t>(listener.port);
    if (listener.type == kInternal) {
        return {listen_address(node_address), port};
    }
    return {"0.0.0.0",
            static_cast<std::uint16_t>(is_loopback(node_address) ? port + id : listener.port)};
}

Result<Endpoint> advertised_endpoint(const Listener& listener, const std::string& node_address,
                                     int id) {
    if (listener.type == kInternal) {
        return Endpoint{node_address, static_cast<std::uint16_t>(listener.port)};
    }
    const auto own = listener.brokers.find(id);
    const auto& pattern = own == listener.brokers.end() ? listener.advertised : own->second;
    auto text = boost::replace_all_copy(std::string(pattern), "{id}", std::to_string(id));
    boost::replace_all(text, "{port}", std::to_string(listener.port));
    const auto colon = text.rfind(':');
    if (colon == std::string::npos || colon == 0) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' has no {}", text, colon == 0 ? "host" : "port"));
    }
    auto host = text.substr(0, colon);
    if (host.starts_with('[') && host.ends_with(']')) {
        host = host.substr(1, host.size() - 2);  // IPv6
    }
    TRY_VOID(check_address(host));
    if (host == "0.0.0.0" || host == "::") {
        return fail(
            ErrorKind::invalid,
            fmt::format("'{}' is a wildcard bind address, which clients cannot connect to", host));
    }
    const auto port = parse_port(std::string_view(text).substr(colon + 1));
    if (!port) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' is not a port from 1 to 65535", text.substr(colon + 1)));
    }
    return Endpoint{std::move(host), *port};
}

const std::string& presented_certificates(const Listener& listener, const Security& security) {
    return listener.certificates.empty() ? security.certificates : listener.certificates;
}

bool has_broker_services(const Listener& listener) {
    return listener.type != kInternal && listener.type != "name";
}

std::vector<Change> address_changes(const Kafka& from, const Kafka& to) {
    std::vector<Change> out;
    for (const auto& now : to.listeners) {
        const auto found = std::ranges::find(from.listeners, now.name, &Listener::name);
        const auto before = found == from.listeners.end() ? Listener().brokers : found->brokers;
        auto either = before;
        either.insert(now.brokers.begin(), now.brokers.end());
        for (const auto& entry : either) {
            const auto text = [id = entry.first](const auto& brokers) {
                return brokers.contains(id) ? brokers.at(id) : std::string("(default)");
            };
            if (text(before) != text(now.brokers)) {
                out.push_back({fmt::format("{}{}.brokers.{}", kListenerKeys, now.name, entry.first),
                               text(before), text(now.brokers)});
            }
        }
    }
    return out;
}

std::optional<int> broker_of_address_key(std::string_view key) {
    const auto id = parse_integer(key.substr(key.rfind('.') + 1));
    return id && key.starts_with(kListenerKeys) ? std::optional(static_cast<int>(*id))
                                                : std::nullopt;
}

Document with_addresses_of_other_brokers(const Document& source, Document target) {
    const auto own = ids_of(target, Role::kafka);
    auto others = ids_of(source, Role::kafka);
    std::erase_if(others, [&](int id) { return std::ranges::count(own, id) != 0; });
    for (auto& listener : target.kafka.listeners) {
        const auto same = std::ranges::find(source.kafka.listeners, listener.name, &Listener::name);
        if (same == source.kafka.listeners.end() || listener.type == kInternal) {
            continue;
        }
        for (const int id : others) {
            listener.brokers.erase(id);
            if (same->brokers.contains(id)) {
                listener.brokers[id] = same->brokers.at(id);
            } else if (listener.advertised.empty() && !same->advertised.empty()) {
                listener.brokers[id] = same->advertised;
            }
        }
    }
    return target;
}

std::string_view sasl_mechanism(const Listener& listener) {
    const auto* const login = std::ranges::find(kLogins, listener.authentication, &Login::word);
    return login == kLogins.end() ? std::string_view() : login->mechanism;
}

Listener clients_listener(const Kafka& kafka) {
    const auto own = std::ranges::find(kafka.listeners, kClients, &Listener::name);
    return own != kafka.listeners.end() ? *own
                                        : Listener{.name = std::string(kClients),
                                                   .port = ports::kBroker,
                                                   .type = std::string(kInternal)};
}

std::vector<Listener> further_listeners(const Kafka& kafka) {
    auto listeners = kafka.listeners;
    std::erase_if(listeners, [](const Listener& one) { return one.name == kClients; });
    return listeners;
}

bool uses_scram(const Listener& listener) {
    return listener.authentication.starts_with("scram-");
}

bool uses_password(const Listener& listener) {
    return uses_scram(listener) || listener.authentication == "plain";
}

std::vector<Listener> by_authentication(const Listener& listener) {
    std::vector<Listener> each(listener.more_mechanisms.size() + 1, listener);
    for (std::size_t i = 0; i < each.size(); ++i) {
        each[i].authentication = i == 0 ? listener.authentication : listener.more_mechanisms[i - 1];
        each[i].more_mechanisms.clear();
    }
    return each;
}

std::string sasl_mechanisms(const Listener& listener) {
    std::vector<std::string> mechanisms;
    for (const auto& way : by_authentication(listener)) {
        mechanisms.emplace_back(sasl_mechanism(way));
    }
    return join(mechanisms, ",");
}

bool accepts(const Listener& listener, std::string_view authentication) {
    return listener.authentication == authentication ||
           std::ranges::count(listener.more_mechanisms, authentication) != 0;
}

bool any_listener_accepts(const Kafka& kafka, std::string_view authentication) {
    return std::ranges::any_of(kafka.listeners, [&](const Listener& listener) {
        return accepts(listener, authentication);
    });
}

std::optional<Listener> listener_of_user(const Document& document, const DeclaredUser& user) {
    auto listeners = document.kafka.listeners;
    // An implied `clients` comes last, so each added listener would take over the users' Secrets.
    if (const auto clients = std::ranges::find(listeners, kClients, &Listener::name);
        clients != listeners.end() && document.mode == SecurityMode::strict &&
        has_current_defaults(document)) {
        std::rotate(listeners.begin(), clients, clients + 1);
    }
    for (const auto& listener : listeners) {
        for (auto& way : by_authentication(listener)) {
            const bool is_issued =
                uses_password(way) || (way.authentication == "mtls" && user.password_file.empty() &&
                                       document.security.certificates.empty());
            if (is_issued && (user.listener.empty() || user.listener == way.name) &&
                (user.authentication.empty() || user.authentication == way.authentication)) {
                return std::move(way);
            }
        }
    }
    return std::nullopt;
}

Result<Endpoint> bootstrap_endpoint(const Listener& listener) {
    if (listener.bootstrap.contains("{id}")) {
        return fail(ErrorKind::invalid,
                    "the address is the same for all brokers, so it has no {id}");
    }
    return advertised_endpoint(
        {.name = {}, .port = listener.port, .type = {}, .advertised = listener.bootstrap}, {}, 0);
}

std::string security_protocol(const Listener& listener) {
    return fmt::format("{}{}", sasl_mechanism(listener).empty() ? "" : "SASL_",
                       listener.tls ? "SSL" : "PLAINTEXT");
}

std::string to_text(const Listener& listener) {
    const auto authentication = listener.more_mechanisms.empty()
                                    ? listener.authentication
                                    : fmt::format("[{}, {}]", listener.authentication,
                                                  join(listener.more_mechanisms, ", "));
    return fmt::format(
        "{{name: {}, port: {}, type: {}{}{}{}{}{}{}{}{}}}", yaml::quote(listener.name),
        listener.port, yaml::quote(listener.type),
        listener.advertised.empty() ? "" : ", advertised: ",
        listener.advertised.empty() ? "" : yaml::quote(listener.advertised),
        listener.tls ? ", tls: true" : "",
        listener.authentication.empty() ? "" : ", authentication: ", authentication,
        listener.bootstrap.empty() ? "" : ", bootstrap: " + yaml::quote(listener.bootstrap),
        listener.certificates.empty() ? ""
                                      : ", certificates: " + yaml::quote(listener.certificates),
        brokers_text(listener));
}

}  // namespace ballast::document
