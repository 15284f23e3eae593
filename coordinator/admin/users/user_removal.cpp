#include "coordinator/admin/users/user_removal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/document/principals.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/users/enforcement.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/guard.hpp"

namespace ballast {

UserRemoval::UserRemoval(const AdminCluster& cluster, const document::Document& document,
                         std::vector<std::string> users)
    : cluster_(cluster), document_(document), users_(std::move(users)) {
    std::erase_if(users_, is_reserved_user);
}

Result<void> UserRemoval::note_refusal(Result<void> done, const char* what,
                                       const std::vector<std::string>& users) {
    if (done ||
        (done.error().kind != ErrorKind::refused && done.error().kind != ErrorKind::invalid)) {
        return done;
    }
    for (const auto& user : users) {
        left_[user].push_back(fmt::format("{}: {}", what, done.error().message));
    }
    return {};
}

Result<void> UserRemoval::read_rights(const coordinator::Inventory& kept) {
    keeps_rights_ = false;
    if (users_.empty()) {
        return {};
    }
    const auto state = ClusterKafka(cluster_).read({.topics = {}, .has_access = true});
    if (!state) {
        return note_refusal(std::unexpected(state.error()), "its ACLs and quotas cannot be read",
                            users_);
    }
    rights_ = guard::rights_to_remove_all(users_, state->inventory, document_, kept);
    return {};
}

Result<void> UserRemoval::read_logins() {
    if (!accepts_tickets_or_tokens(document_)) {
        return {};
    }
    const bool has_passwords = !required_credentials(document_).mechanisms.empty();
    ClusterIssuer issuer(cluster_);
    TRY_VOID(has_passwords ? issuer.look_up(users_) : Result<void>());
    const auto stored = stored_users(cluster_.folder);
    for (const auto& user : users_) {
        if (!std::ranges::binary_search(stored, user) &&
            (!has_passwords || issuer.mechanisms(user)->empty())) {
            left_[user].emplace_back(
                "a Kerberos or OAuth login of this name works again after its connections are "
                "closed, unless the account is disabled where it was issued");
        }
    }
    return {};
}

// These changes need no consent, because they only take rights from the deleted users.
Result<void> UserRemoval::remove_rights() const {
    TRY(const auto acls, guard::approve(rights_.acls, {}));
    std::vector<ApprovedChange> changes{acls};
    for (const auto& quota : rights_.quotas) {
        TRY(const auto approved, guard::approve(quota, {}));
        changes.emplace_back(approved);
    }
    ClusterKafka kafka(cluster_);
    for (const auto batch : kafka.batches_of(changes)) {
        for (const auto& outcome : kafka.send_batch(batch)) {
            TRY_VOID(outcome);
        }
    }
    return {};
}

Result<void> UserRemoval::revoke(bool needs_room) {
    TRY(const auto outcomes, revoke_users(cluster_, document_, users_));
    for (std::size_t i = 0; i < users_.size(); ++i) {
        // The user's files then stay, so that the deletion can be finished.
        if (needs_room && !outcomes[i] && outcomes[i].error().code == kRevocationsFull) {
            return outcomes[i];
        }
        TRY_VOID(note_refusal(outcomes[i], "its certificates and open connections keep working",
                              {users_[i]}));
    }
    return {};
}

UserStep UserRemoval::revocation_for_rotation() {
    return [this] { return revoke(false); };
}

RemovalSteps UserRemoval::steps() {
    if (users_.empty()) {
        return {};
    }
    return {.exists_elsewhere =
                !rights_.empty() || may_have_foreign_certificate(document_, users_.front()),
            .revoke = [this] { return revoke(true); },
            .remove_rights =
                [this] {
                    return note_refusal(remove_rights(), "its ACLs and quotas are not all removed",
                                        users_);
                },
            .keeps_rights = keeps_rights_};
}

std::vector<std::string> UserRemoval::left_open(const std::string& user) const {
    auto left = left_.contains(user) ? left_.at(user) : std::vector<std::string>();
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

std::vector<std::string> UserRemoval::await_enforcement() const {
    constexpr std::chrono::seconds kProofTakes{15};
    auto left = left_open(users_.empty() ? "" : users_.front());
    std::ranges::move(unenforced_sentences(enforce_revocations(cluster_, kProofTakes)),
                      std::back_inserter(left));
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
