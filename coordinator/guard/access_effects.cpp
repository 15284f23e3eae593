// The effects of changes to ACLs, quotas and users.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/changes.hpp"
#include "coordinator/guard/quota_words.hpp"

namespace ballast::guard {
namespace {

using kafka::Acl;

// The resources that have ACLs. A lookup does not depend on their number.
class ProtectedResources {
  public:
    void add(const Acl& acl) { patterns_.emplace(acl.resource, is_prefixed(acl), acl.name); }

    bool covers(const Acl& acl) const {
        for (std::size_t length = 1; length <= acl.name.size(); ++length) {
            if (patterns_.contains({acl.resource, true, acl.name.substr(0, length)})) {
                return true;
            }
        }
        return patterns_.contains({acl.resource, false, "*"}) ||
               patterns_.contains({acl.resource, is_prefixed(acl), acl.name});
    }

  private:
    std::set<std::tuple<std::int8_t, bool, std::string>> patterns_;
};

class AclEffects {
  public:
    explicit AclEffects(const AclChange& change)
        : context_(change.context),
          source_(change.source),
          is_open_(context_.document && allows_everyone_without_acl(*context_.document)) {
        const std::set removed(change.removed.begin(), change.removed.end());
        for (const auto& acl : change.present) {
            before_.add(acl);
            if (!removed.contains(acl)) {
                after_.add(acl);
            }
        }
        for (const auto& acl : change.added) {
            after_.add(acl);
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
    AclSource source_;
    bool is_open_;
    ProtectedResources before_;
    ProtectedResources after_;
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
                            .asks = true});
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
                fmt::format("the '*' in '{}' is not a wildcard; use --prefix without it",
                            acl.name));
        }
        if (is_open_ && !before_.covers(acl)) {
            add(EffectKind::locks_clients_out, acl, first_acl_warning(acl));
        }
        if (is_deny(acl)) {
            add(EffectKind::locks_clients_out, acl,
                fmt::format("this denies {} access to {}, even if another ACL allows it",
                            acl.principal, resource_of(acl)));
        }
    }

    void review_removed(const Acl& acl) {
        const bool is_named = source_ == AclSource::command;
        if ((is_open_ || (!context_.document && !is_named)) && !after_.covers(acl)) {
            auto message = fmt::format(
                "this removes the last ACL on {}: allowEveryoneIfNoAclFound {} every client there, "
                "including {}",
                resource_of(acl), is_open_ ? "then allows" : "is not known, and may allow",
                acl.principal);
            is_named ? add(EffectKind::weakens_security, acl, std::move(message))
                     : ask(EffectKind::weakens_security, acl, "open", std::move(message));
        } else if (is_deny(acl) && is_named) {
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
        return {
            {.kind = EffectKind::weakens_security,
             .object = "user " + change.user,
             .to = "granted",
             .message = fmt::format("this creates user {}, who {}", change.user, change.revoked)}};
    }
    if (change.kind == UserChange::Kind::issue) {
        return {};
    }
    const bool removes = change.kind == UserChange::Kind::remove;
    return {{.kind = EffectKind::locks_clients_out,
             .object = "user " + change.user,
             .key = removes ? kDeletion : "password",
             .to = change.user,
             .message = removes ? "its clients lose their access"
                                : "clients with its old password can no longer log in",
             .asks = removes}};
}

}  // namespace ballast::guard
