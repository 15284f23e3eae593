#include "coordinator/plan/changes/security_change.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"
#include "coordinator/plan/changes/super_users.hpp"

namespace ballast::coordinator {
namespace {

using document::Document;
using document::Listener;

// With the one that every broker has.
std::vector<Listener> listeners_of(const Document& document) {
    auto listeners = further_listeners(document.kafka);
    listeners.insert(listeners.begin(), clients_listener(document.kafka));
    return listeners;
}

bool is_weaker(const Listener& now, const Listener& other) {
    return (other.tls && !now.tls) || (!other.authentication.empty() && now.authentication.empty());
}

// A listener is compared with those that had its name or its port. One that is new, or newly
// reachable from outside, is compared with all.
bool opens_a_listener(const Document& from, const Document& to) {
    const auto before = listeners_of(from);
    return std::ranges::any_of(listeners_of(to), [&](const Listener& now) {
        const auto precedes = [&](const Listener& old) {
            return old.name == now.name || old.port == now.port;
        };
        const bool is_new = std::ranges::none_of(before, [&](const Listener& old) {
            return precedes(old) && (old.type != "internal" || now.type == "internal");
        });
        return std::ranges::any_of(before, [&](const Listener& old) {
            return (is_new || precedes(old)) && is_weaker(now, old);
        });
    });
}

bool exposes_passwords(const Listener& listener) {
    return !listener.tls && accepts(listener, "plain");
}

bool begins_to_expose_passwords(const Document& from, const Document& to) {
    return std::ranges::any_of(to.kafka.listeners, [&](const Listener& now) {
        const auto old = std::ranges::find(from.kafka.listeners, now.name, &Listener::name);
        return exposes_passwords(now) &&
               (old == from.kafka.listeners.end() || !exposes_passwords(*old));
    });
}

// mTLS listeners of both whose certificates get their principals by other rules.
std::vector<std::string> remapped_listeners(const Document& from, const Document& to) {
    std::vector<std::string> names;
    for (const auto& now : to.kafka.listeners) {
        const auto old = std::ranges::find(from.kafka.listeners, now.name, &Listener::name);
        if (now.authentication == "mtls" && old != from.kafka.listeners.end() &&
            old->authentication == "mtls" &&
            mapping_rules(from, now.name) != mapping_rules(to, now.name)) {
            names.push_back(now.name);
        }
    }
    return names;
}

// Of a long list only the beginning.
std::string listed(const std::set<std::string>& names) {
    constexpr std::size_t kMost = 100;
    std::vector<std::string> shown(names.begin(), names.end());
    if (shown.size() > kMost) {
        shown.resize(kMost);
        shown.push_back(fmt::format("and {} more (`ballast acl list`)", names.size() - kMost));
    }
    return join(shown, "; ");
}

constexpr const char* kAllowsEveryone = "allow.everyone.if.no.acl.found";

bool opens_by_own_key(const Document& document) {
    const auto own = document.kafka.config.find(kAllowsEveryone);
    return own != document.kafka.config.end() && canonical_setting(own->second) == "true";
}

bool allows_more(const document::Authorization& from, const document::Authorization& to) {
    return from.is_on && (!to.is_on || (to.allow_everyone && !from.allow_everyone));
}

}  // namespace

std::vector<std::string> cut_off_listeners(const Document& from, const Document& to) {
    const auto after = listeners_of(to);
    std::vector<std::string> names;
    for (const auto& before : listeners_of(from)) {
        const auto now = std::ranges::find(after, before.name, &Listener::name);
        if (now == after.end() || now->port != before.port || now->tls != before.tls ||
            !std::ranges::all_of(by_authentication(before), [&](const Listener& way) {
                return accepts(*now, way.authentication);
            })) {
            names.push_back(before.name);
        }
    }
    return names;
}

std::vector<std::string> truststore_notes(const Document& from, const Document& to) {
    std::vector<std::string> notes;
    for (const auto& now : to.kafka.listeners) {
        const auto old = std::ranges::find(from.kafka.listeners, now.name, &Listener::name);
        const auto& source = presented_certificates(now, to.security);
        if (old != from.kafka.listeners.end() && old->tls && now.tls &&
            presented_certificates(*old, from.security) != source) {
            notes.push_back(fmt::format(
                "listener {} will present the certificate {}; unless its clients already trust "
                "that CA, add it to their truststores first",
                now.name, source.empty() ? "of the cluster's CA" : "from " + source));
        }
    }
    return notes;
}

bool is_less_secure(std::string_view key, const Document& from, const Document& to) {
    const bool accepts_tokens = any_listener_accepts(to.kafka, "oauthbearer");
    return (key == "kafka.listeners" &&
            (opens_a_listener(from, to) || begins_to_expose_passwords(from, to))) ||
           (key == "security" && from.mode == document::SecurityMode::strict) ||
           (key == "tls.replication" && !to.security.replication_tls) ||
           (key == "oauth.issuer" && to.security.oauth_issuer.empty() && accepts_tokens) ||
           (key == "oauth.audience" && to.security.oauth_audience.empty() && accepts_tokens) ||
           (key == "metrics.web" && to.metrics.web.empty()) ||
           (key == "tls.zookeeper" && !to.security.zookeeper_tls) ||
           (key == "kafka.config.authorizer.class.name" && has_authorizer(from) &&
            !has_authorizer(to)) ||
           (key == fmt::format("kafka.config.{}", kAllowsEveryone) && has_authorizer(from) &&
            opens_by_own_key(to) && !opens_by_own_key(from)) ||
           (key == fmt::format("kafka.config.{}", document::kPrincipalMappingKey) &&
            has_legacy_mapping(to) && !has_legacy_mapping(from)) ||
           (key.starts_with("authorization.") && allows_more(from.authorization, to.authorization));
}

bool changes_principals(const Document& from, const Document& to) {
    return !remapped_listeners(from, to).empty();
}

std::vector<std::string> principal_notes(const Document& from, const Document& to,
                                         const std::optional<std::set<std::string>>& with_acls) {
    const auto listeners = remapped_listeners(from, to);
    if (listeners.empty()) {
        return {};
    }
    const bool is_builtin = std::ranges::all_of(listeners, [&](const std::string& name) {
        const auto is_ours = [](const std::string& rules) {
            return rules == document::kStrictRules || rules == document::kLegacyRules;
        };
        return is_ours(mapping_rules(from, name)) && is_ours(mapping_rules(to, name));
    });
    std::vector<std::string> notes{fmt::format(
        "on listener {}, {}", join(listeners, ", "),
        is_builtin ? "a certificate gets another principal if its subject has several CNs, a comma "
                     "in the CN, or a CN in a multi-valued RDN; all others keep theirs"
                   : "other rules map certificates to principals")};
    const auto add = [&](std::string_view what, std::set<std::string> names) {
        std::erase_if(names, [](const std::string& name) {
            return !name.starts_with("User:") || name == "User:*" || name == "User:ANONYMOUS";
        });
        if (!names.empty()) {
            notes.push_back(fmt::format("{} stop matching each client whose principal changes: {}",
                                        what, listed(names)));
        }
    };
    if (with_acls) {
        add("the ACLs of these principals", *with_acls);
    } else if (has_authorizer(from)) {
        notes.emplace_back(
            "the ACLs could not be read: check `ballast acl list` for principals that change");
    }
    add("these super users", super_users_of(to));
    return notes;
}

}  // namespace ballast::coordinator
