// How brokers turn a client's credentials into the principal that ACLs and quotas refer to.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "common/document/document.hpp"

namespace ballast::document {

// A key of `kafka.config`, where agents of every version accept it. "legacy": a certificate is
// named by the last CN of its subject, cut at the first comma, and the user's rules are ignored.
// That is also the meaning of an accepted configuration without the key, so that its ACLs keep
// matching. "strict": the user's rules, or else kStrictRules.
inline constexpr const char* kPrincipalMappingKey = "ballast.principal.mapping";
inline constexpr const char* kMappingRulesKey = "ssl.principal.mapping.rules";

// The CN, if the subject has exactly one and it is an RDN of its own. Otherwise the whole subject.
inline constexpr std::string_view kStrictRules =
    R"(RULE:(?s)^(?:(?!CN=)(?:[^,+\\]|\\.|\+(?!CN=))*+,)*+CN=((?:[^,+=\\]|\\.)++))"
    R"((?:,(?!CN=)(?:[^,+\\]|\\.|\+(?!CN=))*+)*+$/$1/,DEFAULT)";
inline constexpr std::string_view kLegacyRules = "RULE:^(?:.*,)?CN=([^,]+).*$/$1/,DEFAULT";

// An entry of `kafka.config`.
struct ConfigEntry {
    std::string key;
    std::string value;  // trimmed
    bool operator==(const ConfigEntry&) const = default;
};
// The listener's own entry (listener.name.LISTENER.KEY), or else the general one.
std::optional<ConfigEntry> listener_setting(const Kafka& kafka, std::string_view listener,
                                            std::string_view key);

// The user's ssl.principal.mapping.rules for this listener, whether or not they are in effect.
std::optional<ConfigEntry> own_mapping_rules(const Kafka& kafka, std::string_view listener);
bool has_legacy_mapping(const Document& document);
// The rules in effect on an mTLS listener.
std::string mapping_rules(const Document& document, std::string_view listener);

// `wanted` with kPrincipalMappingKey written down where it matters and is not given. The cluster
// keeps the mapping of `accepted` (null: it is new) unless `wanted` has new rules of the user.
Document with_principal_mapping(Document wanted, const Document* accepted);

// The principals that a user's credentials from Ballast can have. Mapping rules can leave all or a
// part of the certificate's subject, which is "OU=none,CN=NAME".
std::set<std::string> principals_of_user(const Document& document, const std::string& user);
// Whether another CA issues the certificates that an mTLS listener accepts.
bool accepts_foreign_certificates(const Document& document);
// Whether a listener takes Kerberos or OAuth. Only its issuer can end such a login.
bool accepts_tickets_or_tokens(const Document& document);

bool has_authorizer(const Document& document);
bool allows_everyone_without_acl(const Document& document);
// The user's principal.builder.class for this listener, unless it is Kafka's default.
std::optional<ConfigEntry> own_principal_builder(const Kafka& kafka, std::string_view listener);
// Whether the listener gets Ballast's principal builder, which keeps clients from the names of
// Ballast's super users, and refuses revoked users.
bool gets_client_builder(const Document& document, const Listener& listener);

}  // namespace ballast::document
