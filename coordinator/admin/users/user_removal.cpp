#include "coordinator/admin/users/user_removal.hpp"

#include <fmt/format.h>

#include <chrono>
#include <map>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/document/principals.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/users/enforcement.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/guard.hpp"

namespace ballast {

UserRemoval::UserRemoval(const AdminCluster& cluster, const document::Document& document,
                         std::string user)
    : cluster_(cluster), document_(document), user_(std::move(user)) {}

Result<void> UserRemoval::note_refusal(Result<void> done, const char* what) {
    if (done ||
        (done.error().kind != ErrorKind::refused && done.error().kind != ErrorKind::invalid)) {
        return done;
    }
    refusals_.push_back(fmt::format("{}: {}", what, done.error().message));
    return {};
}

Result<void> UserRemoval::read_rights(const coordinator::Inventory& kept) {
    if (is_reserved_user(user_)) {
        return {};
    }
    const auto state = ClusterKafka(cluster_).read({.topics = {}, .has_access = true});
    if (!state) {
        return note_refusal(std::unexpected(state.error()), "its ACLs and quotas cannot be read");
    }
    rights_ = guard::rights_to_remove(user_, state->inventory, document_, kept);
    return {};
}

// These changes need no consent, because they only take rights from the deleted user.
Result<void> UserRemoval::remove_rights() const {
    ClusterKafka kafka(cluster_);
    TRY(const auto acls, guard::approve(rights_.acls, {}));
    TRY_VOID(kafka.send_batch(std::array{ApprovedChange(acls)}).front());
    for (const auto& quota : rights_.quotas) {
        TRY(const auto approved, guard::approve(quota, {}));
        TRY_VOID(kafka.send_batch(std::array{ApprovedChange(approved)}).front());
    }
    return {};
}

RemovalSteps UserRemoval::steps() {
    if (is_reserved_user(user_)) {
        return {};
    }
    return {.exists_elsewhere = !rights_.empty() || may_have_foreign_certificate(document_, user_),
            .revoke =
                [this] {
                    return note_refusal(revoke_user(cluster_, document_, user_),
                                        "its certificates and open connections keep working");
                },
            .remove_rights =
                [this] {
                    return note_refusal(remove_rights(), "its ACLs and quotas are not all removed");
                }};
}

std::vector<std::string> UserRemoval::await_enforcement() const {
    constexpr std::chrono::seconds kProofTakes{15};
    auto left = refusals_;
    std::ranges::move(unenforced_sentences(enforce_revocations(cluster_, kProofTakes)),
                      std::back_inserter(left));
    for (const auto* const key : {"delegation.token.secret.key", "delegation.token.master.key"}) {
        if (document_.kafka.config.contains(key)) {
            left.emplace_back(
                "any delegation tokens of the user still work; list and expire them with `ballast "
                "kafka delegation-tokens`");
            break;
        }
    }
    return left;
}

std::vector<std::string> removal_warnings(const std::string& user, const guard::UserRights& rights,
                                          const document::Document& document) {
    std::vector<std::string> warnings;
    if (!rights.acls.added.empty()) {
        warnings.push_back(fmt::format(
            "without an ACL, allowEveryoneIfNoAclFound would open these resources to everyone, so "
            "they now have one for {}, which no client can be: {}",
            guard::kPlaceholderPrincipal,
            join(to_vector(to_set(rights.acls.added,
                                  [](const kafka::Acl& acl) { return resource_of(acl); })),
                 ", ")));
    }
    if (rights.has_deny_acls) {
        warnings.push_back(
            fmt::format("the deny ACLs of {0} stay; `ballast acl list` shows them", user));
    }
    if (accepts_foreign_certificates(document)) {
        warnings.push_back(fmt::format(
            "only the certificates whose principal or subject is exactly {} are revoked; brokers "
            "accept any that your CA issues from now on, so end their renewal there",
            user));
    }
    if (is_listed_super_user(document, user)) {
        warnings.push_back(fmt::format(
            "{} is still listed as a super user; remove it from the cluster configuration", user));
    }
    return warnings;
}

}  // namespace ballast
