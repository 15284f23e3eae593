#include "common/document/principals.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/document/listeners.hpp"

namespace ballast::document {
namespace {

bool is_mtls(const Listener& listener) {
    return listener.authentication == "mtls";
}

// Certificates of Ballast's own CA have one plain CN, for which both mappings give the same name.
bool mapping_matters(const Document& document) {
    return std::ranges::any_of(document.kafka.listeners, [&](const Listener& listener) {
        return is_mtls(listener) && (!document.security.certificates.empty() ||
                                     own_mapping_rules(document.kafka, listener.name));
    });
}

bool has_new_rules(const Document& wanted, const Document& accepted) {
    return std::ranges::any_of(wanted.kafka.listeners, [&](const Listener& listener) {
        const auto rules = own_mapping_rules(wanted.kafka, listener.name);
        return is_mtls(listener) && rules &&
               rules != own_mapping_rules(accepted.kafka, listener.name);
    });
}

}  // namespace

std::optional<ConfigEntry> listener_setting(const Kafka& kafka, std::string_view listener,
                                            std::string_view key) {
    for (const auto& name : {fmt::format("listener.name.{}.{}", listener, key), std::string(key)}) {
        if (const auto found = kafka.config.find(name); found != kafka.config.end()) {
            return ConfigEntry{.key = name, .value = std::string(trim(found->second))};
        }
    }
    return std::nullopt;
}

std::optional<ConfigEntry> own_mapping_rules(const Kafka& kafka, std::string_view listener) {
    auto rules = listener_setting(kafka, listener, kMappingRulesKey);
    return rules && !rules->value.empty() ? rules : std::nullopt;
}

bool has_legacy_mapping(const Document& document) {
    const auto given = document.kafka.config.find(kPrincipalMappingKey);
    return given == document.kafka.config.end() ? mapping_matters(document)
                                                : to_lower(trim(given->second)) == "legacy";
}

std::string mapping_rules(const Document& document, std::string_view listener) {
    if (has_legacy_mapping(document)) {
        return std::string(kLegacyRules);
    }
    const auto own = own_mapping_rules(document.kafka, listener);
    return own ? own->value : std::string(kStrictRules);
}

Document with_principal_mapping(Document wanted, const Document* accepted) {
    auto& config = wanted.kafka.config;
    if (config.contains(kPrincipalMappingKey)) {
        return wanted;
    }
    const bool matters = mapping_matters(wanted);
    if (accepted != nullptr && !has_new_rules(wanted, *accepted)) {
        const auto& before = accepted->kafka.config;
        if (const auto kept = before.find(kPrincipalMappingKey); kept != before.end()) {
            if (matters) {
                config.insert(*kept);
            }
            return wanted;
        }
        if (has_legacy_mapping(*accepted)) {
            return wanted;
        }
    }
    if (matters) {
        config[kPrincipalMappingKey] = "strict";
    }
    return wanted;
}

std::set<std::string> principals_of_user(const Document& document, const std::string& user) {
    std::set<std::string> principals{"User:" + user};
    if (any_listener_accepts(document.kafka, "mtls")) {
        principals.insert({"User:CN=" + user, "User:OU=none,CN=" + user});
    }
    return principals;
}

bool accepts_foreign_certificates(const Document& document) {
    return !document.security.certificates.empty() && any_listener_accepts(document.kafka, "mtls");
}

bool accepts_tickets_or_tokens(const Document& document) {
    return any_listener_accepts(document.kafka, "kerberos") ||
           any_listener_accepts(document.kafka, "oauthbearer");
}

bool has_authorizer(const Document& document) {
    const auto own = document.kafka.config.find("authorizer.class.name");
    return document.authorization.is_on ||
           (own != document.kafka.config.end() && !trim(own->second).empty());
}

bool allows_everyone_without_acl(const Document& document) {
    const auto own = document.kafka.config.find("allow.everyone.if.no.acl.found");
    return document.authorization.allow_everyone ||
           (own != document.kafka.config.end() && to_lower(trim(own->second)) == "true");
}

std::optional<ConfigEntry> own_principal_builder(const Kafka& kafka, std::string_view listener) {
    constexpr std::string_view kDefault =
        "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder";
    auto builder = listener_setting(kafka, listener, "principal.builder.class");
    return builder && !builder->value.empty() && builder->value != kDefault ? builder
                                                                            : std::nullopt;
}

bool gets_client_builder(const Document& document, const Listener& listener) {
    return !listener.authentication.empty() &&
           !own_principal_builder(document.kafka, listener.name);
}

}  // namespace ballast::document
