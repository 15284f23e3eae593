#include "common/document/security_review.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"
#include "common/document/security_mode.hpp"
#include "common/document/tls_settings.hpp"

namespace ballast::document {
namespace {

// Ballast's keystores and truststores are PEM files without a password.
constexpr std::array<std::string_view, 4> kReplacedStoreKeys{
    "ssl.keystore.location", "ssl.keystore.type", "ssl.truststore.location", "ssl.truststore.type"};
constexpr std::array<std::string_view, 6> kConflictingStoreKeys{
    "ssl.key.password",      "ssl.keystore.certificate.chain", "ssl.keystore.key",
    "ssl.keystore.password", "ssl.truststore.certificates",    "ssl.truststore.password"};

constexpr std::string_view kLegacyMappingCode = "LEGACY_PRINCIPAL_MAPPING";

class SecurityReview {
  public:
    SecurityReview(const Document& document, bool shares_listener_settings)
        : written_(document.kafka), document_(document) {
        document_.security.shares_listener_settings = shares_listener_settings;
        document_.kafka = with_shared_listener_settings(document_);
        const auto& security = document.security;
        for (const auto& listener : document.kafka.listeners) {
            if (listener.tls) {
                check_tls(listener.name, presented_certificates(listener, security).empty()
                                             ? KeyAlgorithm::ec
                                             : KeyAlgorithm::unknown);
                check_client_auth(listener);
            }
            check_sasl(listener);
            check_principals(listener);
        }
        for (const auto& listener : brokers_listeners(security)) {
            if (listener.tls) {
                check_tls(to_lower(listener.name), KeyAlgorithm::ec);
            }
        }
        for (const auto& listener : controller_listeners(security)) {
            if (listener.tls && (!has_zookeeper(document) || is_migrating(document))) {
                check_tls(to_lower(listener.name), KeyAlgorithm::ec);
            }
        }
        check_super_users();
    }

    const std::vector<Problem>& errors() const { return errors_; }
    const std::vector<Problem>& warnings() const { return warnings_; }
    const std::vector<Leak>& leaks() const { return leaks_; }

  private:
    const Kafka& written_;
    Document document_;  // It has the settings that a pair of listeners shares.
    std::vector<Problem> errors_;
    std::vector<Problem> warnings_;
    std::vector<Leak> leaks_;

    std::string path(std::string_view key) const {
        return "kafka.config." + written_listener_key(written_, std::string(key));
    }
    static void add(std::vector<Problem>& to, std::string key, std::string message,
                    std::string hint) {
        if (std::ranges::none_of(to, [&](const Problem& known) {
                return known.key == key && known.message == message;
            })) {
            to.push_back({"", 0, 0, std::move(key), std::move(message), std::move(hint)});
        }
    }
    std::optional<ConfigEntry> setting(std::string_view listener, std::string_view key) const {
        auto entry = listener_setting(document_.kafka, listener, key);
        return entry && !entry->value.empty() ? entry : std::nullopt;
    }
    // Keys of SASL may also be given for one mechanism of the listener.
    std::optional<ConfigEntry> sasl_setting(const Listener& listener, std::string_view key) const {
        auto entry =
            setting(listener.name, fmt::format("{}.{}", to_lower(sasl_mechanism(listener)), key));
        return entry ? entry : setting(listener.name, key);
    }

    void check_tls(std::string_view listener, KeyAlgorithm algorithm) {
        if (auto problem = handshake_problem(document_.kafka, listener, algorithm)) {
            add(errors_, path(problem->key), std::move(problem->message), std::move(problem->hint));
        }
        if (setting(listener, "ssl.engine.factory.class")) {
            return;
        }
        constexpr const char* kHint =
            "remove it; to use your own certificates, set tls.certificates to their directory";
        for (const auto key : kReplacedStoreKeys) {
            if (const auto entry = setting(listener, key); entry && entry->value != "PEM") {
                add(warnings_, path(entry->key),
                    "has no effect: Ballast sets the keystore and truststore of each TLS listener",
                    kHint);
            }
        }
        for (const auto key : kConflictingStoreKeys) {
            if (const auto entry = setting(listener, key)) {
                add(errors_, path(entry->key),
                    "a broker does not start with this key: Ballast gives each TLS listener PEM "
                    "files without a password",
                    kHint);
            }
        }
    }

    // Kafka itself ignores the general key on SASL_SSL listeners.
    void check_client_auth(const Listener& listener) {
        const auto entry = setting(listener.name, "ssl.client.auth");
        const bool is_mtls = listener.authentication == "mtls";
        if (!entry || to_lower(entry->value) == (is_mtls ? "required" : "none") ||
            (entry->key == "ssl.client.auth" && !sasl_mechanism(listener).empty())) {
            return;
        }
        add(to_lower(entry->value) == "required" ? errors_ : warnings_, path(entry->key),
            fmt::format("has no effect: listener {} {} client certificates", listener.name,
                        is_mtls ? "requires" : "does not ask for"),
            "remove it; a listener requires them with `authentication: mtls`");
    }

    void check_sasl(const Listener& listener) {
        if (sasl_mechanism(listener).empty()) {
            return;
        }
        const auto mechanism = sasl_mechanisms(listener);
        if (const auto entry = setting(listener.name, "sasl.enabled.mechanisms");
            entry && entry->value != mechanism) {
            add(warnings_, path(entry->key),
                fmt::format("has no effect: listener {} offers only {}", listener.name, mechanism),
                "remove it, and list the mechanisms in the listener's `authentication`");
        }
        for (const auto& way : by_authentication(listener)) {
            check_mechanism(way);
        }
    }

    void check_mechanism(const Listener& listener) {
        if (listener.authentication == "plain" && !listener.tls) {
            leaks_.push_back({.code = "PLAIN_WITHOUT_TLS",
                              .key = "kafka.listeners",
                              .message = fmt::format(
                                  "listener {} uses SASL/PLAIN without TLS, so passwords cross the "
                                  "network in plaintext",
                                  listener.name),
                              .hint = "add `tls: true` to it, or use scram-sha-512 instead",
                              .listener = listener});
        }
        if (const auto entry = sasl_setting(listener, "sasl.jaas.config")) {
            add(warnings_, path(entry->key),
                "has no effect: Ballast writes the JAAS configuration of each SASL listener",
                "remove it");
        }
        if (listener.authentication == "oauthbearer") {
            check_oauth(listener);
        }
    }

    void check_oauth(const Listener& listener) {
        const auto& security = document_.security;
        if (const auto entry = sasl_setting(listener, "sasl.server.callback.handler.class");
            entry && !entry->value.ends_with(".OAuthBearerValidatorCallbackHandler")) {
            add(warnings_, path(entry->key),
                fmt::format("has no effect: listener {} validates tokens with Kafka's own handler",
                            listener.name),
                "remove it");
        }
        const auto check_replaced = [&](const std::string& key, std::string_view ours,
                                        std::string_view value) {
            const auto given = document_.kafka.config.find(key);
            if (given != document_.kafka.config.end() && !value.empty() &&
                trim(given->second) != value) {
                add(warnings_, path(key), fmt::format("has no effect: {} overrides it", ours),
                    "remove one of them");
            }
        };
        check_replaced("sasl.oauthbearer.jwks.endpoint.url", "oauth.keys", security.oauth_keys);
        for (const auto& [claim, value] : {std::pair{"issuer", security.oauth_issuer},
                                           std::pair{"audience", security.oauth_audience}}) {
            const auto expected = fmt::format("sasl.oauthbearer.expected.{}", claim);
            const auto unverified = fmt::format("sasl.oauthbearer.allow.unverified.{}", claim);
            const auto ours = fmt::format("oauth.{}", claim);
            check_replaced(expected, ours, value);
            const auto allowed = sasl_setting(listener, unverified);
            if (!value.empty() || sasl_setting(listener, expected) ||
                sasl_setting(listener, "sasl.oauthbearer.jwt.validator.class") ||
                (allowed && to_lower(allowed->value) == "true")) {
                continue;
            }
            const auto hint =
                fmt::format("set {2} to the {0} of your tokens; to accept any {0}, set {1} to true",
                            claim, path(unverified), ours);
            if (requires_oauth_claims()) {
                add(errors_, ours,
                    "is missing: from Kafka 4.4 on, a broker with an OAuth listener does not start "
                    "without it",
                    hint);
            } else {
                leaks_.push_back(
                    {.code = "OAUTH_UNVERIFIED",
                     .key = ours,
                     .message = fmt::format(
                         "listener {} expects no {}, so it can accept tokens that are meant "
                         "for another service",
                         listener.name, claim),
                     .hint = hint,
                     .listener = listener});
            }
        }
    }

    bool requires_oauth_claims() const {
        const auto parts = split(document_.kafka.version, '.');
        return parts.size() > 1 && std::pair(parse_integer(parts[0]).value_or(0),
                                             parse_integer(parts[1]).value_or(0)) >=
                                       std::pair<std::int64_t, std::int64_t>(4, 4);
    }

    void check_principals(const Listener& listener) {
        if (listener.authentication.empty()) {
            return;
        }
        if (const auto builder = own_principal_builder(document_.kafka, listener.name)) {
            if (has_authorizer(document_)) {
                add(warnings_, path(builder->key),
                    "replaces Ballast's principal builder: a client that it names "
                    "User:ballast-broker or User:ballast-agent is a super user",
                    "make sure that it never gives a client these names");
            }
            return;
        }
        if (listener.authentication != "mtls" || !has_legacy_mapping(document_)) {
            return;
        }
        const auto hint = fmt::format(
            "set {} to strict; `ballast diff` then names the ACLs that may no longer match",
            path(kPrincipalMappingKey));
        if (const auto rules = own_mapping_rules(document_.kafka, listener.name)) {
            add(warnings_, path(rules->key),
                "has no effect: this cluster keeps the legacy mapping of client certificates",
                hint);
        }
        // The certificates of Ballast's own CA have one plain CN.
        if (!document_.security.certificates.empty()) {
            leaks_.push_back({.code = kLegacyMappingCode,
                              .key = "tls.certificates",
                              .message = fmt::format(
                                  "listener {} has the legacy mapping of client certificates: "
                                  "those with several "
                                  "CNs, or with a comma in the CN, can map to the same principal",
                                  listener.name),
                              .hint = hint,
                              .listener = listener});
        }
    }

    // Without rules of the user, a subject with one CN is never a principal.
    void check_super_users() {
        const auto& listeners = document_.kafka.listeners;
        const auto keeps_subjects = [&](const Listener& listener) {
            return listener.authentication == "mtls" &&
                   (own_mapping_rules(document_.kafka, listener.name) ||
                    own_principal_builder(document_.kafka, listener.name));
        };
        if (std::ranges::find(listeners, "mtls", &Listener::authentication) == listeners.end() ||
            std::ranges::any_of(listeners, keeps_subjects)) {
            return;
        }
        const auto& users = document_.authorization.super_users;
        for (std::size_t i = 0; i < users.size(); ++i) {
            const auto first = users[i].find("CN=");
            if (first != std::string::npos && first == users[i].rfind("CN=") &&
                !users[i].contains('+')) {
                add(warnings_, fmt::format("authorization.superUsers[{}]", i),
                    "matches no client: a certificate with one CN is named by that CN alone",
                    fmt::format("use the CN, or set {} to DEFAULT for whole subjects",
                                path(kMappingRulesKey)));
            }
        }
    }
};

// A listener of an earlier release keeps its leak. It may also return to it, with the consent that
// any weaker setting needs, because closing the leak may have locked its clients out.
bool is_inherited(const Leak& leak, const Document& document, const Document* accepted) {
    if (has_current_defaults(document)) {
        return false;
    }
    if (accepted == nullptr) {  // It is imported, or its cluster has lost the stored one.
        return true;
    }
    const auto& listeners = accepted->kafka.listeners;
    const auto before = std::ranges::find(listeners, leak.listener.name, &Listener::name);
    return (before != listeners.end() && accepts(*before, leak.listener.authentication)) ||
           (leak.code == kLegacyMappingCode && has_legacy_mapping(*accepted));
}

}  // namespace

std::vector<Leak> find_leaks(const Document& document) {
    return SecurityReview(document, document.security.shares_listener_settings).leaks();
}

void review_security(const Document& document, const Document* accepted, Findings& refused,
                     Findings& warnings) {
    const SecurityReview review(
        document, accepted == nullptr || shares_listener_settings_after(*accepted, document));
    const auto before =
        accepted == nullptr
            ? std::vector<Problem>()
            : SecurityReview(*accepted, accepted->security.shares_listener_settings).errors();
    for (const auto& error : review.errors()) {
        const bool stood = std::ranges::any_of(before, [&](const Problem& old) {
            return old.key == error.key && old.message == error.message;
        });
        (stood ? warnings : refused).add(error.key, error.message, error.hint);
    }
    for (const auto& leak : review.leaks()) {
        (is_inherited(leak, document, accepted) ? warnings : refused)
            .add(leak.key, leak.message, leak.hint);
    }
    for (const auto& warning : review.warnings()) {
        warnings.add(warning.key, warning.message, warning.hint);
    }
}

}  // namespace ballast::document
