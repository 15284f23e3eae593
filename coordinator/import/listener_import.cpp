#include "coordinator/import/listener_import.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/document/checks.hpp"
#include "common/document/config_review.hpp"
#include "common/document/listeners.hpp"
#include "common/document/owned_keys.hpp"

namespace ballast {
namespace {

using document::Listener;

constexpr std::string_view kListenerPrefix = "listener.name.";
constexpr std::array<std::string_view, 4> kProtocols{"PLAINTEXT", "SSL", "SASL_PLAINTEXT",
                                                     "SASL_SSL"};
constexpr std::array<std::string_view, 4> kTakenNames{"clients", "replication", "agent",
                                                      "controller"};
// Ballast derives keys that begin so from kafka.listeners, tls and oauth.
constexpr std::array<std::string_view, 11> kDerivedKeys{"ssl.keystore.",
                                                        "ssl.truststore.",
                                                        "ssl.key.password",
                                                        "ssl.client.auth",
                                                        "sasl.enabled.mechanisms",
                                                        "sasl.jaas.config",
                                                        "sasl.mechanism.",
                                                        "sasl.oauthbearer.jwks.endpoint.url",
                                                        "sasl.oauthbearer.expected.issuer",
                                                        "sasl.oauthbearer.expected.audience",
                                                        "plain."};

struct SourceListener {
    std::string name;  // in upper case, as Kafka has it
    std::string host;
    int port = 0;  // 0: not a number
};

// The value of NAME="VALUE" or NAME=VALUE in a JAAS entry.
std::string jaas_option(std::string_view jaas, const std::string& name) {
    const auto at = jaas.find(name + "=");
    if (at == std::string_view::npos) {
        return {};
    }
    const auto rest = jaas.substr(at + name.size() + 1);
    return std::string(rest.starts_with('"') ? rest.substr(1, rest.find('"', 1) - 1)
                                             : rest.substr(0, rest.find_first_of(" ;")));
}

class ListenerImport {
  public:
    ListenerImport(ImportedProperties& broker, ImportedCluster& out)
        : broker_(broker), out_(out), listeners_(out.document.kafka.listeners) {}

    void run() {
        const auto sources = client_listeners();
        const auto between_brokers = inter_broker_listener();
        out_.document.security.replication_tls = protocol_of(between_brokers).ends_with("SSL");
        for (const auto& source : sources) {
            // Ballast has an inter-broker listener of its own, but clients may use this one too.
            if (source.name != between_brokers || sources.size() == 1 || is_free(source.port)) {
                add(source);
            } else {
                leave_out(source.name, "Ballast has its own inter-broker listener");
            }
        }
        close_default_port();
        warn_of_certificates();
        move_keys();
        rename_listener_reference();
        std::erase_if(listeners_, [](const Listener& one) {
            return one.name == document::kClients && !one.tls && one.authentication.empty();
        });
    }

  private:
    ImportedProperties& broker_;
    ImportedCluster& out_;
    std::vector<Listener>& listeners_;
    std::map<std::string, std::string> new_names_;  // by the old ones, in lower case
    std::string copied_to_clients_;                 // the listener of which port 9092 is a copy

    void warn(std::string text) { out_.warnings.push_back(std::move(text)); }

    void leave_out(const std::string& listener, std::string_view why) {
        out_.left_out.push_back(fmt::format("listener {}: {}", listener, why));
    }

    static std::string key_of(const std::string& listener, std::string_view key) {
        return fmt::format("{}{}.{}", kListenerPrefix, to_lower(listener), key);
    }

    // A listener's own key overrides the general one.
    std::string effective_key(const std::string& listener, const std::string& key) const {
        return broker_.contains(key_of(listener, key)) ? key_of(listener, key) : key;
    }
    std::string setting(const std::string& listener, const std::string& key) const {
        return imported_value(broker_, effective_key(listener, key));
    }

    std::string inter_broker_listener() const {
        const auto name = imported_value(broker_, "inter.broker.listener.name");
        return to_upper(name.empty() ? imported_value(broker_, "security.inter.broker.protocol")
                                     : name);
    }

    // Empty where the file does not say.
    std::string protocol_of(const std::string& listener) const {
        auto protocol = listener;
        for (const auto& entry : imported_list(broker_, "listener.security.protocol.map")) {
            const auto parts = split(entry, ':');
            if (parts.size() == 2 && to_upper(trim(parts[0])) == listener) {
                protocol = to_upper(trim(parts[1]));
            }
        }
        return std::ranges::find(kProtocols, protocol) == kProtocols.end() ? "" : protocol;
    }

    std::vector<SourceListener> client_listeners() {
        std::set<std::string> internal;
        for (const char* key : {"controller.listener.names", "control.plane.listener.name"}) {
            for (const auto& name : imported_list(broker_, key)) {
                internal.insert(to_upper(name));
            }
        }
        // Container images often derive `listeners` from the advertised ones.
        auto entries = imported_list(broker_, "listeners");
        if (entries.empty()) {
            entries = imported_list(broker_, "advertised.listeners");
        }
        std::vector<SourceListener> found;
        for (const auto& entry : entries) {
            const auto scheme = entry.find("://");
            const auto colon = entry.rfind(':');
            const auto name = to_upper(entry.substr(0, scheme));
            if (scheme == std::string::npos || colon <= scheme) {
                warn(
                    fmt::format("listeners: '{}' is not NAME://HOST:PORT and was not imported, "
                                "nor were its TLS and authentication",
                                entry));
            } else if (internal.contains(name)) {
                leave_out(name, "Ballast has its own listener for controllers");
            } else {
                const auto port = parse_integer(entry.substr(colon + 1)).value_or(0);
                found.push_back(
                    {.name = name,
                     .host = entry.substr(scheme + 3, colon - scheme - 3),
                     .port = port > 0 && port <= UINT16_MAX ? static_cast<int>(port) : 0});
            }
        }
        return found;
    }

    bool is_free(int port) const {
        if (std::ranges::find(listeners_, port, &Listener::port) != listeners_.end()) {
            return false;
        }
        document::Kafka trial;
        trial.listeners = {{.name = "trial", .port = port, .type = "internal"}};
        document::Findings findings;
        document::check_listeners(trial, findings);
        return port == ports::kBroker ||
               (findings.size() == 0 && port != ports::kController &&
                port != ports::kReplicationMoved && port != ports::kControllerMoved);
    }

    std::string free_name(const std::string& wanted) const {
        constexpr std::size_t kLongest = 11;
        auto base = to_lower(wanted);
        std::erase_if(base, [](char c) { return !is_digit(c) && (c < 'a' || c > 'z'); });
        auto name = base.substr(0, kLongest);
        const auto is_taken = [&] {
            return name.empty() || std::ranges::find(kTakenNames, name) != kTakenNames.end() ||
                   std::ranges::find(listeners_, name, &Listener::name) != listeners_.end();
        };
        for (int number = 2; is_taken(); ++number) {
            const auto suffix = std::to_string(number);
            name = (base.empty() ? "listener" : base).substr(0, kLongest - suffix.size()) + suffix;
        }
        return name;
    }

    void add(const SourceListener& source) {
        // A configuration takes fewer still, and says so.
        constexpr std::size_t kMostListeners = 32;
        if (listeners_.size() >= kMostListeners) {
            leave_out(source.name, "the file has too many listeners");
            return;
        }
        Listener listener{.port = source.port, .type = "internal"};
        constexpr int kFirstSparePort = 9100;
        for (int port = kFirstSparePort; !is_free(listener.port); ++port) {
            listener.port = port;
        }
        if (listener.port != source.port) {
            warn(fmt::format("listener {} moves to port {}, since its own cannot be used",
                             source.name, listener.port));
        }
        listener.name = listener.port == ports::kBroker ? std::string(document::kClients)
                                                        : free_name(source.name);
        auto protocol = protocol_of(source.name);
        if (protocol.empty()) {
            warn(fmt::format(
                "listener.security.protocol.map has no protocol for listener {}, so it "
                "gets TLS and SCRAM-SHA-512 authentication; correct that if it is wrong",
                source.name));
            listener.tls = true;
            listener.authentication = "scram-sha-512";
        } else if (listener.tls = protocol.ends_with("SSL"); protocol.starts_with("SASL")) {
            const auto words = sasl_of(source.name);
            listener.authentication = words.front();
            listener.more_mechanisms.assign(words.begin() + 1, words.end());
        } else if (listener.tls) {
            listener.authentication = client_auth_of(source.name);
        }
        if (listener.authentication.empty() &&
            (source.host == "localhost" || source.host.starts_with("127.") ||
             source.host == "[::1]")) {
            warn(
                fmt::format("listener {} has no authentication and was bound to {}; it now listens "
                            "on the node's address",
                            source.name, source.host));
        } else if (!source.host.empty() && source.host != "0.0.0.0" && source.host != "[::]") {
            out_.left_out.push_back(
                fmt::format("the host {} of listener {}: each broker listens on its own address",
                            source.host, source.name));
        }
        new_names_.emplace(to_lower(source.name), listener.name);
        listeners_.push_back(std::move(listener));
    }

    std::string client_auth_of(const std::string& listener) {
        const auto wanted = to_lower(setting(listener, "ssl.client.auth"));
        if (wanted.empty() || wanted == "none") {
            return {};
        }
        if (wanted != "required") {
            warn(
                fmt::format("listener {} had ssl.client.auth={}; it now requires a client "
                            "certificate",
                            listener, wanted));
        }
        if (setting(listener, "ssl.principal.mapping.rules").empty()) {
            warn(fmt::format(
                "on listener {} the principal is now the certificate's common name "
                "(User:alice), not its whole subject (User:CN=alice,O=...); adjust ACLs "
                "and super users",
                listener));
        }
        return "mtls";
    }

    std::vector<std::string> sasl_of(const std::string& listener) {
        auto mechanisms =
            imported_list(broker_, effective_key(listener, "sasl.enabled.mechanisms"));
        if (mechanisms.empty()) {
            mechanisms = {"GSSAPI"};  // Kafka's default
        }
        std::vector<std::string> words;
        for (const auto& mechanism : mechanisms) {
            const auto* const login = std::ranges::find(document::kLogins, to_upper(mechanism),
                                                        &document::Login::mechanism);
            if (login == document::kLogins.end() || login->mechanism.empty()) {
                warn(fmt::format("listener {} loses the SASL mechanism {}, which is not supported",
                                 listener, mechanism));
            } else if (std::ranges::count(words, login->word) == 0) {
                words.emplace_back(login->word);
            }
        }
        if (words.empty()) {
            warn(fmt::format("listener {} now has scram-sha-512", listener));
            words.emplace_back("scram-sha-512");
        }
        if (std::ranges::count(words, "plain") != 0) {
            warn(fmt::format(
                "the PLAIN passwords of listener {} are not imported; declare each user "
                "under `users`, with its password in a passwordFile",
                listener));
        }
        if (to_lower(imported_value(broker_, key_of(listener, "ssl.client.auth"))) == "required") {
            warn(
                fmt::format("listener {} required a client certificate as well as SASL; it now "
                            "requires only SASL",
                            listener));
        }
        for (const auto& word : words) {
            import_provider(listener, word);
        }
        return words;
    }

    // A key with the mechanism's prefix overrides the listener's. All listeners share one provider.
    void import_oauth(const std::string& listener, const std::string& key, std::string& into) {
        const auto own = key_of(listener, "oauthbearer." + key);
        const auto value =
            broker_.contains(own) ? imported_value(broker_, own) : setting(listener, key);
        if (into.empty()) {
            into = value;
        } else if (value != into) {
            warn(fmt::format("listener {} had another {} than an earlier listener; both now use {}",
                             listener, key, into));
        }
    }

    void import_provider(const std::string& listener, const std::string& authentication) {
        auto& security = out_.document.security;
        if (authentication == "oauthbearer") {
            import_oauth(listener, "sasl.oauthbearer.jwks.endpoint.url", security.oauth_keys);
            import_oauth(listener, "sasl.oauthbearer.expected.issuer", security.oauth_issuer);
            import_oauth(listener, "sasl.oauthbearer.expected.audience", security.oauth_audience);
        } else if (authentication == "kerberos") {
            const auto jaas = imported_value(broker_, key_of(listener, "gssapi.sasl.jaas.config"));
            const auto principal = jaas_option(jaas, "principal");
            if (const auto at = principal.find('@'); at != std::string::npos) {
                security.realm = principal.substr(at + 1);
                security.keytab = jaas_option(jaas, "keyTab");
            }
        } else {
            warn(
                fmt::format("the users of listener {} are not in the file; create them with "
                            "`ballast user create`",
                            listener));
        }
    }

    // Every broker listens on 9092, in plaintext unless the configuration says otherwise.
    void close_default_port() {
        const auto strength = [](const Listener& one) {
            return std::pair(!one.authentication.empty(), one.tls);
        };
        if (listeners_.empty() || std::ranges::find(listeners_, document::kClients,
                                                    &Listener::name) != listeners_.end()) {
            return;
        }
        auto clients = std::ranges::max(listeners_, {}, strength);
        warn(fmt::format("brokers also listen on {}, with the same security as listener {} ({})",
                         ports::kBroker, clients.name, document::security_protocol(clients)));
        copied_to_clients_ = clients.name;
        clients.name = document::kClients;
        clients.port = ports::kBroker;
        listeners_.insert(listeners_.begin(), std::move(clients));
    }

    void warn_of_certificates() {
        if (std::ranges::any_of(listeners_, &Listener::tls)) {
            warn(
                "keystores and truststores are not imported: TLS listeners use certificates signed "
                "by the cluster's own CA. To keep your CA, put PEM files, or the keystore and "
                "truststore, into the directory that "
                "tls.certificates names");
            return;
        }
        const bool has_security_keys = std::ranges::any_of(broker_, [](const auto& entry) {
            return entry.first.starts_with("ssl.") || entry.first.starts_with("sasl.");
        });
        if (has_security_keys && std::ranges::all_of(listeners_, [](const Listener& one) {
                return one.authentication.empty();
            })) {
            warn(
                "the file has TLS or SASL settings, but no client listener uses them: port 9092 is "
                "plaintext without authentication");
        }
    }

    static bool is_derived(std::string_view key) {
        const auto mechanism_end = key.find(".sasl.");
        const auto general =
            mechanism_end == key.find('.') && mechanism_end != std::string_view::npos
                ? key.substr(mechanism_end + 1)
                : key;
        return key.ends_with(".sasl.jaas.config") ||
               (key.starts_with("oauthbearer.") && key.ends_with("handler.class")) ||
               std::ranges::any_of(kDerivedKeys, [&](auto begin) {
                   return key.starts_with(begin) || general.starts_with(begin);
               });
    }

    // A name that has no successor stays, so that the validation reports it.
    void rename_listener_reference() {
        const auto reference = broker_.find(document::kRemoteLogListenerKey);
        if (reference == broker_.end()) {
            return;
        }
        if (new_names_.empty()) {  // The file relies on Kafka's default listener.
            new_names_.emplace("plaintext", document::kClients);
        }
        const auto old_name = to_upper(trim(reference->second));
        const auto renamed = new_names_.find(to_lower(old_name));
        if (renamed != new_names_.end() && to_upper(renamed->second) != old_name) {
            reference->second = to_upper(renamed->second);
            warn(fmt::format("{} is now {}, because listener {} has that name", reference->first,
                             reference->second, old_name));
        }
    }

    // Other keys of a listener follow it to its new name.
    void move_keys() {
        ImportedProperties kept;
        for (auto& [key, value] : broker_) {
            std::string_view rest = key;
            auto renamed = key;
            if (rest.starts_with(kListenerPrefix) && !document::find_owned_key(Role::kafka, key)) {
                rest.remove_prefix(kListenerPrefix.size());
                const auto name = new_names_.find(to_lower(rest.substr(0, rest.find('.'))));
                rest.remove_prefix(rest.find('.') + 1);
                if (name == new_names_.end()) {
                    out_.left_out.push_back(key + ": its listener was not imported");
                    continue;
                }
                renamed = key_of(name->second, rest);
                if (name->second == copied_to_clients_ && !is_derived(rest)) {
                    kept[key_of(std::string(document::kClients), rest)] = value;
                }
            }
            if (is_derived(rest)) {
                out_.left_out.push_back(key + ": Ballast derives it from kafka.listeners");
            } else {
                kept[renamed] = value;
            }
        }
        broker_ = std::move(kept);
    }
};

}  // namespace

std::string imported_value(const ImportedProperties& properties, const std::string& key) {
    const auto at = properties.find(key);
    return at == properties.end() ? std::string() : std::string(trim(at->second));
}

std::vector<std::string> imported_list(const ImportedProperties& properties, const std::string& key,
                                       char separator) {
    const auto value = imported_value(properties, key);
    std::vector<std::string> items;
    for (const auto part : split(value, separator)) {
        if (!trim(part).empty()) {
            items.emplace_back(trim(part));
        }
    }
    return items;
}

void import_listeners(ImportedProperties& broker, ImportedCluster& out) {
    ListenerImport(broker, out).run();
}

}  // namespace ballast
