#include "coordinator/plan/changes/client_effects.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "common/base/first_few.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"
#include "coordinator/plan/changes/security_change.hpp"
#include "coordinator/plan/changes/super_users.hpp"

namespace ballast::coordinator {

std::string login_key(const std::string& listener) {
    return "Login AUTHENTICATION_FAILED " + to_upper(listener);
}

std::string denial_key(const std::string& principal) {
    return "Denial " + principal;
}

std::string silence_key(const std::string& topic) {
    return "Silence " + topic;
}

guard::Effects cut_off_effects(const document::Document& from, const document::Document& to,
                               const ListenerUse& use) {
    const auto cut_off = cut_off_listeners(from, to);
    guard::Effects effects;
    for (const auto& [listener, libraries] : use.libraries) {
        if (std::ranges::count(cut_off, listener) > 0) {
            effects.push_back({.kind = guard::EffectKind::locks_clients_out,
                               .object = "listener " + listener,
                               .message = fmt::format(
                                   "clients with {} are connected to listener {}, and fail until "
                                   "they use its new settings; move them to another listener first",
                                   fmt::join(libraries, ", "), listener),
                               .asks = Risk::client_errors,
                               .errors = {login_key(listener)}});
        }
    }
    // Missing writes name no listener, so they are excused only if no other listener is in use.
    const auto is_cut_off = [&](const std::string& name) {
        return std::ranges::count(cut_off, name) > 0;
    };
    if (!effects.empty() && use.is_complete && effects.size() == use.libraries.size() &&
        std::ranges::all_of(use.with_logins, is_cut_off) &&
        std::ranges::all_of(use.with_unnamed, is_cut_off)) {
        effects.back().errors.push_back(silence_key("*"));
    }
    return effects;
}

bool ends_default_access(const document::Document& from, const document::Document& to) {
    // The rules of another vendor's authorizer are unknown, so only the check of traffic judges it.
    const auto denies = [](const document::Document& one) {
        const auto own = one.kafka.config.find("authorizer.class.name");
        const auto name = own == one.kafka.config.end() ? std::string_view() : trim(own->second);
        const bool has_acls = one.authorization.is_on ||
                              name == "kafka.security.authorizer.AclAuthorizer" ||
                              name == "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
        return has_acls && !allows_everyone_without_acl(one);
    };
    return denies(to) && !denies(from);
}

guard::Effects denial_effects(const document::Document& from, const document::Document& to,
                              const ListenerUse& use, KnownPrincipals principals) {
    constexpr std::size_t kMostShown = 5;
    auto& [users, allowed] = principals;
    if (!ends_default_access(from, to) || allowed.contains("User:*")) {
        return {};
    }
    // Ballast does not know the names that another CA or an identity provider gives.
    if (allowed.empty() && (accepts_foreign_certificates(to) || accepts_tickets_or_tokens(to))) {
        users.insert("*");
    }
    allowed.merge(super_users_of(to));
    auto listeners = document::further_listeners(to.kafka);
    listeners.push_back(document::clients_listener(to.kafka));
    const auto cut_off = cut_off_listeners(from, to);
    std::set<std::string> denied;
    std::set<std::string> used;
    for (const auto& listener : listeners) {
        const bool is_used = !use.is_complete || use.libraries.contains(listener.name) ||
                             use.with_logins.contains(listener.name);
        if (!is_used || std::ranges::count(cut_off, listener.name) > 0) {
            continue;
        }
        for (const auto& principal :
             listener.authentication.empty() ? std::set<std::string>{"User:ANONYMOUS"} : users) {
            if (!allowed.contains(principal)) {
                denied.insert(principal);
                used.insert(listener.name);
            }
        }
    }
    if (denied.empty()) {
        return {};
    }
    return {{.kind = guard::EffectKind::locks_clients_out,
             .object = "the authorizer",
             .to = fmt::to_string(fmt::join(denied, "\n")),
             .message = fmt::format(
                 "clients {} listener {}, and no ACL allows {} anything; declare their "
                 "ACLs first, or find them with `ballast acl missing` (see docs/security.md)",
                 use.is_complete ? "use" : "may use", fmt::join(used, ", "),
                 denied.contains("*") ? "anybody" : first_few(denied, kMostShown)),
             .asks = Risk::lockout,
             .errors = to_vector(denied, denial_key)}};
}

}  // namespace ballast::coordinator
