#include "coordinator/admin/users/user_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <string>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/json_null.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/document/principals.hpp"
#include "coordinator/admin/declared/declared_users.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/admin/users/user_removal.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/quota_words.hpp"
#include "coordinator/preview/preview.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

using UserChangeKind = guard::UserChange::Kind;

struct UserCommand {
    guard::UserChange change;
    RequiredCredentials required = {};
    std::function<Result<std::string>(UserAccounts&)> make;
    bool keeps_password = false;
    bool has_files = true;
};

Overrides user_overrides(const AdminCluster& cluster, UserChangeKind kind) {
    return Overrides(
        open_used_declarations(cluster, StoreUse::changes, kind == UserChangeKind::remove));
}

// The locks end with this call, so that no other command waits for the brokers' proof.
Result<api::UserChange> change_user(const AdminCluster& cluster, const AdminRequest& request,
                                    Overrides overrides, const UserCommand& command) {
    const auto& change = command.change;
    TRY(auto consent, consent_of(request));

    if (change.revoked.empty()) {
        add_own_consent(consent, effects_of(change));
    }
    TRY(const auto approved, guard::approve(change, consent));
    // Two requests at once could leave one password in Kafka and another in the file.
    TRY(const auto lock, lock_state(cluster.folder));
    if (!command.keeps_password) {
        overrides.note_change(change, replaced_fingerprints(cluster.folder, change));
    }
    ClusterIssuer issuer(cluster, {approved});
    UserAccounts accounts(users_folder(cluster.folder), command.required, issuer);
    api::UserChange answer{.user = change.user};
    TRY_VOID(overrides.commit([&]() -> Result<void> {
        TRY(const auto text, command.make(accounts));
        answer.message = trim(text);
        return {};
    }));
    add_effects(answer.warnings.edit(), answer.effects, overrides.warnings());
    if (const auto lasts = overrides.check_revocations_last(); !lasts && change.revokes) {
        answer.not_enforced.edit().push_back(lasts.error().message);
    }
    if (command.has_files) {
        TRY(const auto files, read_credential_files(users_folder(cluster.folder) / change.user));
        TRY(answer.files, api::read<api::UserCredentialFiles>(credential_files_json(files)));
        const auto valid =
            tls::validity(files.contains(kUserCertificate) ? files.at(kUserCertificate) : "");
        if (valid && valid->from > SystemClock().wall()) {
            answer.warnings.edit().push_back(fmt::format(
                "the new certificate is valid only from {}, because it must begin after a revoked "
                "one that a wrong clock has dated; to connect sooner, use another user name",
                to_rfc3339(valid->from)));
        }
    }
    return answer;
}

Result<RequiredCredentials> issuable_credentials(const AdminCluster& cluster,
                                                 const document::Document& document) {
    auto required = required_credentials(document);
    std::error_code error;
    if (required.certificate && !std::filesystem::exists(cluster.folder.ca_key(), error)) {
        return fail(ErrorKind::refused,
                    "a listener uses mTLS, but the coordinator does not have the CA key that signs "
                    "client certificates; run `ballast secrets import` on the host that has "
                    "pki/ca.key, which is where `ballast nodes prepare` first ran",
                    "CA_KEY_MISSING");
    }
    TRY_VOID(required.certificate ? check_clock(cluster) : Result<void>());
    return required;
}

bool is_deleted_super_user(const ClusterFolder& folder, const document::Document& document,
                           const std::string& name) {
    return is_listed_super_user(document, name) && read_revocations(folder).contains(name) &&
           std::ranges::count(stored_users(folder), name) == 0;
}

Result<bool> has_issued_credentials(const AdminCluster& cluster, const document::Document& document,
                                    const std::string& name) {
    if (std::ranges::count(stored_users(cluster.folder), name) > 0) {
        return true;
    }
    if (required_credentials(document).mechanisms.empty()) {
        return false;
    }
    TRY(const auto in_kafka, ClusterIssuer(cluster).mechanisms(name));
    return !in_kafka.empty();
}

}  // namespace

Result<AdminAnswer> serve_user_create(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::UserRequest>(request.body));
    TRY_VOID(refuse_nulls(request.body));
    const auto& name = body.name;
    TRY(const auto document, cluster.document());
    UserCommand command{.change = {.user = name},
                        .make = [&](UserAccounts& accounts) { return accounts.create(name); }};
    TRY(command.required, issuable_credentials(cluster, document));
    if (is_deleted_super_user(cluster.folder, document, name)) {
        command.change.revoked =
            "was deleted and is still listed as a super user (remove it from that list, or pass "
            "--allow-less-security)";
    }
    TRY(auto answer,
        change_user(cluster, request, user_overrides(cluster, UserChangeKind::issue), command));
    return AdminAnswer{api::write(answer), "created user " + name};
}

Result<AdminAnswer> serve_user_rotate(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::UserRotation>(request.body));
    TRY_VOID(refuse_nulls(request.body));
    const auto& name = body.name;
    const bool revokes = *body.revoke;
    TRY(const auto document, cluster.document());
    UserRemoval removal(cluster, document, {name});
    UserCommand command{
        .change = {.user = name, .kind = UserChangeKind::replace, .revokes = revokes},
        .make = [&](UserAccounts& accounts) {
            return accounts.rotate(name, revokes ? removal.revocation_for_rotation() : UserStep());
        }};
    TRY(command.required, issuable_credentials(cluster, document));
    command.keeps_password = *body.certificate_only;
    if (revokes && may_have_foreign_certificate(document, name)) {
        TRY(command.has_files, has_issued_credentials(cluster, document, name));
        command.has_files =
            command.has_files && !command.required.mechanisms.empty() && !command.keeps_password;
    }
    if (!command.has_files) {  // The other CA issues what replaces them.
        command.keeps_password = true;
        command.make = [&](UserAccounts& /*accounts*/) -> Result<std::string> {
            TRY_VOID(revoke_user(cluster, document, name));
            return "the earlier certificates of " + name + " are revoked";
        };
    } else if (command.keeps_password) {
        if (!command.required.certificate) {
            return fail(ErrorKind::refused,
                        "no listener uses client certificates that Ballast issues");
        }
        command.required.mechanisms.clear();
    }
    TRY(auto answer,
        change_user(cluster, request, user_overrides(cluster, UserChangeKind::replace), command));
    if (revokes) {
        std::ranges::move(removal.await_enforcement(),
                          std::back_inserter(answer.not_enforced.edit()));
        if (accepts_foreign_certificates(document)) {
            answer.warnings.edit().push_back(fmt::format(
                "brokers refuse every certificate of {} that is valid from now or earlier, so get "
                "a new one from your CA",
                name));
        }
    }
    return AdminAnswer{api::write(answer),
                       fmt::format("rotated the credentials of user {}{}", name,
                                   revokes ? ", and revoked the earlier ones" : "")};
}

Result<AdminAnswer> plan_user_delete(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::UserDeletionPlanRequest>(request.body));
    TRY_VOID(refuse_nulls(request.body));
    const auto& name = body.name;
    TRY_VOID(check_user_not_declared(cluster.folder, name));
    TRY(const auto document, cluster.document());
    UserRemoval removal(cluster, document, {name});
    TRY_VOID(*body.keep_acls ? Result<void>() : removal.read_rights());
    TRY(const bool is_issued, has_issued_credentials(cluster, document, name));
    if (!is_issued && !removal.steps().exists_elsewhere) {
        return fail(ErrorKind::not_found, fmt::format("there is no user {}", name));
    }
    const auto& rights = removal.rights();
    Preview preview{
        .object = "user " + name,
        .summary = {fmt::format("This revokes the credentials of {}, disconnects its clients, and "
                                "removes {} and {}.",
                                name, counted(rights.acls.removed.size(), "ACL"),
                                counted(rights.quotas.size(), "quota"))},
        .warnings = removal_warnings(name, rights, document)};
    add_effects(preview,
                effects_of(guard::UserChange{.user = name, .kind = UserChangeKind::remove}));
    PreviewTable table{{"Removed"}};
    for (const auto& acl : rights.acls.removed) {
        table.rows.push_back({"ACL: " + describe_acl(acl)});
    }
    for (const auto& quota : rights.quotas) {
        table.rows.push_back({"quota for " + describe_quota_entity(quota_change_json(quota))});
    }
    if (!table.rows.empty()) {
        add_table(preview, std::move(table));
    }
    return AdminAnswer{api::write(api::PreviewAnswer{preview})};
}

Result<AdminAnswer> serve_user_delete(const AdminCluster& cluster, const AdminRequest& request) {
    TRY_VOID(JsonView(request.body).only({}));
    const auto name = coordinator::text_of(request.http, "name");
    TRY_VOID(check_user_not_declared(cluster.folder, name));
    TRY(const auto document, cluster.document());
    // It holds the lock that keeps other changes to ACLs away.
    auto overrides = user_overrides(cluster, UserChangeKind::remove);
    UserRemoval removal(cluster, document, {name});
    if (!coordinator::flag(request.http, "keep_acls")) {
        TRY_VOID(removal.read_rights());
    }
    const auto& rights = removal.rights();
    TRY_VOID(removal.read_logins());
    overrides.note_change(rights.acls);
    for (const auto& quota : rights.quotas) {
        overrides.note_change(quota);
    }
    const UserCommand command{
        .change = {.user = name, .kind = UserChangeKind::remove},
        .make = [&](UserAccounts& accounts) { return accounts.remove(name, removal.steps()); },
        .has_files = false};
    TRY(auto answer, change_user(cluster, request, std::move(overrides), command));
    auto left = removal.await_enforcement();
    const auto removed =
        rights.empty() ? ""
                       : fmt::format(", with {} and {}", counted(rights.acls.removed.size(), "ACL"),
                                     counted(rights.quotas.size(), "quota"));
    answer.message += removed + (left.empty() ? "; every running broker refuses it" : "");
    answer.not_enforced = std::move(left);
    answer.removed_acls = acl_messages(rights.acls.removed);
    std::ranges::move(removal_warnings(name, rights, document),
                      std::back_inserter(answer.warnings.edit()));
    return AdminAnswer{api::write(answer), "deleted user " + name + removed};
}

// The revocation keeper takes the shorter list to the nodes.
Result<AdminAnswer> serve_forget_revocations(const AdminCluster& cluster,
                                             const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::ForgetRevocationsRequest>(request.body));
    TRY(const auto consent, consent_of(request));
    TRY_VOID(check_clock(cluster));
    TRY(const auto lock, lock_state(cluster.folder));
    auto list = read_revocations(cluster.folder);
    const auto now = SystemClock().wall();
    const auto time = now - std::chrono::seconds{body.older_than_seconds};
    const auto count = forget_revocations(list, time, now);
    const auto answer = api::write(api::ForgottenRevocations{static_cast<std::int64_t>(count)});
    if (count == 0) {
        return AdminAnswer{answer};
    }
    const auto what =
        fmt::format("{} from before {}", counted(count, "revocation"), to_rfc3339(time));
    TRY_VOID(guard::check_consent(
        {{.kind = guard::EffectKind::weakens_security,
          .object = "the list of revoked users",
          .message = fmt::format("this forgets {}; the revoked certificates work again, unless "
                                 "they have expired or their CA has been replaced",
                                 what)}},
        consent));
    drop_expired_revocations(list, now);
    TRY_VOID(write_revocations(cluster.folder, list));
    TRY_VOID(cluster.save_secrets());
    return AdminAnswer{answer, "forgot " + what};
}

}  // namespace ballast
