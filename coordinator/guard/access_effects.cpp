// The effects of changes to ACLs, quotas and users.
#include <fmt/format.h>

#include <algorithm>

#include "common/document/principals.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_rights.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/changes.hpp"
#include "coordinator/guard/quota_words.hpp"

namespace ballast::guard {
namespace {

using kafka::Acl;

class AclEffects {
  public:
    explicit AclEffects(const AclChange& change)
        : context_(change.context),
          settled_(change.settled),
          source_(change.source),
          is_open_(context_.document && allows_everyone_without_acl(*context_.document)),
          rights_(change) {
        for (const auto& acl : change.added) {
            review_added(acl);
        }
        for (const auto& [acl, why] : change.revoked) {
            ask(EffectKind::weakens_security, acl, "granted",
                fmt::format("this grants the ACL \"{}\", which {}", describe_acl(acl), why));
        }
        for (const auto& acl : change.removed) {
            review_removed(acl);
        }
    }

    Effects take() { return std::move(effects_); }

  private:
    const AclContext& context_;
    const std::set<Acl>& settled_;
    AclSource source_;
    bool is_open_;
    RightsChange rights_;
    std::set<std::string> principals_;
    std::set<std::string> messages_;
    Effects effects_;

    void add(EffectKind kind, const Acl& acl, std::string message) {
        if (!message.empty() && messages_.insert(message).second) {
            effects_.push_back({.kind = kind,
                                .object = resource_of(acl),
                                .key = describe_acl(acl),
                                .message = std::move(message)});
        }
    }

    // Each ACL gets an effect of its own, even if another one has the same message.
    void ask(EffectKind kind, const Acl& acl, const char* outcome, std::string message) {
        effects_.push_back({.kind = kind,
                            .object = resource_of(acl),
                            .key = describe_acl(acl),
                            .to = outcome,
                            .message = std::move(message),
                            .asks = Risk::lockout,
                            .is_intended = kind == EffectKind::locks_clients_out,
                            .principal = acl.principal});
    }

    void review_added(const Acl& acl) {
        if (context_.document && principals_.insert(acl.principal).second) {
            add(EffectKind::warning, acl,
                principal_type_warning(acl.principal, *context_.document));
            if (context_.users) {
                add(EffectKind::warning, acl,
                    unknown_user_warning(acl.principal, *context_.document, *context_.users));
            }
        }
        if (const auto why = why_acl_never_matches(acl, context_.metadata_version); !why.empty()) {
            add(EffectKind::warning, acl,
                fmt::format("the ACL of {} on {} has no effect: {}", acl.principal,
                            resource_of(acl), why));
        } else if (acl.name != "*" && acl.name.ends_with('*')) {
            add(EffectKind::warning, acl,
                fmt::format("the '*' in '{}' is not a wildcard; make the name a prefix without it",
                            acl.name));
        } else if (has_padding(acl.name)) {
            add(EffectKind::warning, acl,
                fmt::format("'{}' begins or ends with a blank, and a client must match it exactly",
                            acl.name));
        }
        if (rights_.closes(acl)) {
            settled_.contains(acl)
                ? add(EffectKind::locks_clients_out, acl, first_acl_warning(acl))
                : ask(EffectKind::locks_clients_out, acl, "closed", first_acl_warning(acl));
        }
        if (const auto* const allowed = overridden_by(acl)) {
            ask(EffectKind::locks_clients_out, acl, "denied",
                fmt::format("a deny ACL for {} overrides every allow ACL on {}, such as that of {}",
                            acl.principal, resource_of(acl), allowed->principal));
        } else if (is_deny(acl)) {
            add(EffectKind::locks_clients_out, acl,
                fmt::format("this denies {} access to {}, even if another ACL allows it",
                            acl.principal, resource_of(acl)));
        } else if (is_for_everyone(acl)) {
            review_public_grant(acl);
        }
    }

    // Returns an allow ACL that loses its effect to a deny ACL which names no user and no host.
    const Acl* overridden_by(const Acl& acl) const {
        if (!is_deny(acl) || acl.principal != kEveryPrincipal || acl.host != "*" ||
            settled_.contains(acl)) {
            return nullptr;
        }
        const auto others = rights_.after().overlapping(acl);
        const auto found = std::ranges::find_if(
            others, [&](const Acl* other) { return !is_deny(*other) && rights_.loses(*other); });
        return found == others.end() ? nullptr : *found;
    }

    bool has_logins() const {
        return context_.document &&
               std::ranges::any_of(context_.document->kafka.listeners, [](const auto& listener) {
                   return !listener.authentication.empty();
               });
    }

    // If no client can log in, there is nobody else to grant a right to.
    void review_public_grant(const Acl& acl) {
        auto message = fmt::format("{} stands for {}, so this opens {} to them", acl.principal,
                                   acl.principal == kEveryPrincipal
                                       ? "all clients, including those without a login"
                                       : "all clients without a login",
                                   resource_of(acl));
        if (has_logins() && !settled_.contains(acl) && rights_.gains(acl)) {
            ask(EffectKind::weakens_security, acl, "public", std::move(message));
        } else if (messages_.insert(message).second) {
            effects_.push_back({.object = resource_of(acl),
                                .key = describe_acl(acl),
                                .message = std::move(message),
                                .refuses_session = true});
        }
    }

    void review_removed(const Acl& acl) {
        const bool is_named = source_ == AclSource::command;
        if ((is_open_ || !context_.document) && !rights_.after().protects(acl)) {
            auto message = fmt::format(
                "this removes the last ACL on {}: allowEveryoneIfNoAclFound {} every client there, "
                "including {}",
                resource_of(acl), is_open_ ? "then allows" : "is not known, and may allow",
                acl.principal);
            ask(EffectKind::weakens_security, acl, "open", std::move(message));
        } else if (!(is_deny(acl) ? rights_.gains(acl) : rights_.loses(acl))) {
            if (is_named && !is_deny(acl)) {
                add(EffectKind::warning, acl,
                    fmt::format(
                        "removing the ACL \"{}\" changes nothing, because other ACLs decide "
                        "that access; `ballast acl list` shows them",
                        describe_acl(acl)));
            }
        } else if (is_deny(acl) && is_named && !is_for_everyone(acl)) {
            add(EffectKind::warning, acl,
                fmt::format("{} regains this access to {} if another ACL allows it", acl.principal,
                            resource_of(acl)));
        } else if (is_deny(acl)) {
            ask(EffectKind::weakens_security, acl, "removed",
                fmt::format("this removes the ACL \"{}\", so {} regains that access if another "
                            "ACL allows it",
                            describe_acl(acl), acl.principal));
        } else if (source_ == AclSource::import) {
            ask(EffectKind::locks_clients_out, acl, "removed",
                fmt::format("this prunes the ACL \"{}\", so its clients may lose their access",
                            describe_acl(acl)));
        } else {
            add(EffectKind::locks_clients_out, acl,
                fmt::format("{} loses this access to {}, unless another ACL allows it",
                            acl.principal, resource_of(acl)));
        }
    }
};

}  // namespace

Effects effects_of(const AclChange& change) {
    return AclEffects(change).take();
}

Effects effects_of(const QuotaChange& change) {
    Effects effects;
    for (auto& warning : quota_warnings(change)) {
        effects.push_back({.object = "quotas", .message = std::move(warning)});
    }
    return effects;
}

Effects effects_of(const UserChange& change) {
    if (!change.revoked.empty()) {
        return {{.kind = EffectKind::weakens_security,
                 .object = "user " + change.user,
                 .from = change.discarded_password,
                 .to = "granted",
                 .message = fmt::format(
                     "this creates user {}, who {}{}", change.user, change.revoked,
                     change.discarded_password.empty()
                         ? ""
                         : ", and its passwordFile has a password that was discarded before"),
                 .principal = "User:" + change.user}};
    }
    if (change.kind == UserChange::Kind::issue) {
        return {};
    }
    const bool removes = change.kind == UserChange::Kind::remove;
    return {{.kind = EffectKind::locks_clients_out,
             .object = "user " + change.user,
             .key = removes ? kDeletion : "password",
             .to = change.user,
             .message = removes          ? "its clients lose their access"
                        : change.revokes ? "clients with its earlier credentials lose their access"
                                         : "clients with its old password can no longer log in",
             .asks = removes ? Risk::lockout : Risk::none,
             .is_intended = removes}};
}

}  // namespace ballast::guard
