#include "coordinator/admin/declared/declared_users.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/marked_text.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/document/checks.hpp"
#include "common/document/listeners.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/admin/users/user_removal.hpp"
#include "coordinator/credentials/user_expiry.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

// Empty if the user has no password file.
Result<std::string> read_given_password(const document::DeclaredUser& user) {
    constexpr std::size_t kLargestPasswordFile = 1024;
    if (user.password_file.empty()) {
        return std::string();
    }
    TRY(const auto content, read_file(user.password_file, kLargestPasswordFile));
    std::string password(without_mark(content));
    password.erase(password.find_last_not_of("\r\n") + 1);
    if (password.empty() || password.front() == ' ' || password.back() == ' ' ||
        document::has_control_character(password) || !is_valid_utf8(password)) {
        return fail(
            ErrorKind::invalid,
            user.password_file + " must contain a password on one line, without spaces around it");
    }
    return password;
}

bool needs_new_certificate(const ClusterFolder& folder, const CredentialFiles& files) {
    if (!files.contains(kUserCertificate) || !files.contains(kUserKey)) {
        return true;
    }
    const auto authorities = read_authorities(folder);
    const auto look = authorities ? look_at_certificate(files.at(kUserCertificate),
                                                        files.at(kUserKey), authorities->signing)
                                  : std::unexpected(authorities.error());
    return look && (!look->is_of_authority || !look->has_its_key ||
                    is_renewal_due(*look, SystemClock().wall()));
}

// The record is no secret. It gets only the fingerprints of passwords that Kafka does not accept,
// and they are too short to identify one.
std::string password_fingerprint(const std::string& user, std::string_view password) {
    constexpr std::size_t kDigits = 6;
    return sha256_hex(fmt::format("{}\n{}", user, password)).substr(0, kDigits);
}

// The lists `acls` and `quotas` can name a user whose own entry is marked for deletion.
coordinator::Inventory still_declared(const document::Declarations& declared) {
    coordinator::Inventory kept;
    kept.acls = declared_acls(declared).wanted;
    for (const auto& quota : declared_quotas(declared)) {
        if (const auto entity = entity_of(quota); entity && !quota.is_deleted) {
            kept.quotas[*entity] = {};
        }
    }
    return kept;
}

// The pass waits for the brokers, once for all its batches.
Outcomes remove_declared_users(const AdminCluster& cluster, const document::Document& document,
                               const std::vector<DeclaredUserChange>& users) {
    const auto names =
        to_vector(users, [](const DeclaredUserChange& one) { return one.user.name; });
    UserRemoval removal(cluster, document, names);
    const auto done = [&]() -> Result<void> {
        TRY(const auto declared, read_declarations(cluster.folder));
        TRY_VOID(removal.read_rights(still_declared(declared)));
        TRY_VOID(removal.read_logins());
        TRY(const auto lock, lock_state(cluster.folder));
        ClusterIssuer issuer(cluster, to_vector(users, &DeclaredUserChange::change));
        return UserAccounts(users_folder(cluster.folder), {}, issuer)
            .remove_all(names, removal.steps());
    }();
    return to_vector(names, [&](const std::string& name) -> Result<void> {
        TRY_VOID(done);
        const auto left = removal.left_open(name);
        return left.empty() ? Result<void>()
                            : fail(ErrorKind::refused, "it is deleted, but " + join(left, "; "),
                                   "REVOCATION_NOT_ENFORCED");
    });
}

// A restore can bring back the files of a deleted user, whose password must not return with it.
bool may_have_revoked_password(const ClusterFolder& folder, const std::string& user,
                               const UserState& found, ClusterIssuer& issuer) {
    return found.needs_password && !found.is_in_kafka && issuer.revocations().contains(user) &&
           !read_file(users_folder(folder) / user / kUserPendingPassword);
}

bool is_removal(const DeclaredUserChange& one) {
    return one.change->kind == guard::UserChange::Kind::remove;
}

bool gets_credentials(const DeclaredUserChange& one) {
    return !is_removal(one) && one.user.authentication != document::kExternalUser;
}

Result<void> look_up_passwords(ClusterIssuer& issuer,
                               const std::vector<DeclaredUserChange>& users) {
    std::vector<std::string> names;
    for (const auto& one : users) {
        if (one.found.needs_password || one.found.differs_from_file) {
            names.push_back(one.user.name);
        }
    }
    return issuer.look_up(names);
}

Result<Issuance> plan_issuance(const AdminCluster& cluster, const document::Document& document,
                               ClusterIssuer& issuer, const DeclaredUserChange& one) {
    const auto& [change, user, found] = one;
    auto required = required_credentials(document, user.authentication);
    required.certificate = found.needs_certificate;
    if (!found.needs_password && !found.differs_from_file) {
        required.mechanisms.clear();
    }
    TRY(auto given, read_given_password(user));
    if (given.empty() && may_have_revoked_password(cluster.folder, user.name, found, issuer)) {
        given = random_hex(kGeneratedPasswordBytes);
    }
    if (found.needs_certificate) {
        TRY_VOID(remember_replaced_certificate(users_folder(cluster.folder) / user.name,
                                               SystemClock().wall()));
    }
    return UserAccounts(users_folder(cluster.folder), std::move(required), issuer)
        .plan_completion(user.name, std::move(given));
}

Outcomes issue_declared_users(const AdminCluster& cluster, const document::Document& document,
                              const std::vector<DeclaredUserChange>& users) {
    const auto lock = lock_state(cluster.folder);
    ClusterIssuer issuer(cluster, to_vector(users, &DeclaredUserChange::change));
    if (const auto ready = lock ? look_up_passwords(issuer, users) : std::unexpected(lock.error());
        !ready) {
        return Outcomes(users.size(), ready);
    }
    issuer.keep_revocations();
    std::vector<Issuance> planned;
    const bool dates =
        std::ranges::any_of(users, [](const auto& one) { return one.found.needs_certificate; });
    const auto clock = dates ? check_clock(cluster) : Result<void>();
    auto outcomes = to_vector(users, [&](const DeclaredUserChange& one) -> Result<void> {
        TRY_VOID(one.found.needs_certificate ? clock : Result<void>());
        TRY(auto issuance, plan_issuance(cluster, document, issuer, one));
        planned.push_back(std::move(issuance));
        return {};
    });
    continue_batch(users, outcomes, [&](const auto&) {
        return UserAccounts(users_folder(cluster.folder), {}, issuer).issue_all(std::move(planned));
    });
    return outcomes;
}

}  // namespace

Result<UserState> read_declared_user(const AdminCluster& cluster,
                                     const document::Document& document,
                                     const document::DeclaredUser& user,
                                     const std::set<std::string>& logins,
                                     const Revocations& revoked) {
    using enum kafka::ScramMechanism;
    if (user.authentication == document::kExternalUser && !user.is_deleted) {
        return UserState{};
    }
    CredentialFiles files;
    if (is_plain_user_name(user.name)) {  // That of an external user need not be a file name.
        TRY(files, read_credential_files(users_folder(cluster.folder) / user.name));
    }
    const auto is_in_kafka = [&](kafka::ScramMechanism mechanism) {
        return logins.contains(
            fmt::format("{} SCRAM-SHA-{}", user.name, mechanism == sha_256 ? 256 : 512));
    };
    UserState found{.is_in_kafka = is_in_kafka(sha_256) || is_in_kafka(sha_512)};
    found.exists = found.is_in_kafka || !files.empty();
    if (user.is_deleted) {
        if (files.contains(kUserPassword)) {
            found.stored_fingerprint =
                password_fingerprint(user.name, trim(files.at(kUserPassword)));
        }
        return found;
    }
    if (!listener_of_user(document, user)) {
        return fail(ErrorKind::not_found, "the brokers do not have its listener yet");
    }
    const auto required = required_credentials(document, user.authentication);
    TRY(const auto given, read_given_password(user));
    found.needs_certificate = required.certificate && needs_new_certificate(cluster.folder, files);
    // A restore has brought these files back, so the user may have been deleted since.
    if (required.certificate && has_revoked_certificate(cluster.folder, revoked, user.name)) {
        found.needs_certificate = true;
        found.exists = found.is_in_kafka;
    }
    if (!required.mechanisms.empty()) {
        const bool is_stored = files.contains(kUserPassword);
        found.needs_password = !is_stored || files.contains(kUserPendingPassword) ||
                               !std::ranges::all_of(required.mechanisms, is_in_kafka);
        found.has_lost_password =
            is_stored && !found.is_in_kafka && !files.contains(kUserPendingPassword);
        if (!given.empty()) {
            found.differs_from_file = !is_stored || files.at(kUserPassword) != given + "\n";
            found.file_fingerprint = password_fingerprint(user.name, given);
            if (is_stored && found.differs_from_file) {
                found.stored_fingerprint =
                    password_fingerprint(user.name, trim(files.at(kUserPassword)));
            }
        }
    }
    return found;
}

Outcomes validate_declared_users(const AdminCluster& cluster, const document::Document& document,
                                 const std::vector<DeclaredUserChange>& users) {
    Outcomes outcomes(users.size());
    // A deletion that waits here keeps its consent.
    continue_batch(users, outcomes, is_removal, [&](const auto& some) {
        return Outcomes(some.size(), check_clock_for_revocation(cluster, document));
    });
    continue_batch(users, outcomes, gets_credentials, [&](const auto& some) {
        ClusterIssuer issuer(cluster);
        const auto found = look_up_passwords(issuer, some);
        return to_vector(some, [&](const DeclaredUserChange& one) -> Result<void> {
            TRY_VOID(found);
            TRY_VOID(UserAccounts(users_folder(cluster.folder),
                                  required_credentials(document, one.user.authentication), issuer)
                         .check_completion(one.user.name, !one.user.password_file.empty()));
            return {};
        });
    });
    return outcomes;
}

Outcomes change_declared_users(const AdminCluster& cluster, const document::Document& document,
                               const std::vector<DeclaredUserChange>& users) {
    Outcomes outcomes(users.size());
    continue_batch(users, outcomes, is_removal, [&](const auto& some) {
        return remove_declared_users(cluster, document, some);
    });
    continue_batch(users, outcomes, gets_credentials,
                   [&](const auto& some) { return issue_declared_users(cluster, document, some); });
    return outcomes;
}

std::vector<std::string> replaced_fingerprints(const ClusterFolder& folder,
                                               const guard::UserChange& change) {
    const auto& user = change.user;
    if (change.kind == guard::UserChange::Kind::issue || !is_plain_user_name(user)) {
        return {};
    }
    const auto users = read_declarations(folder).value_or(document::Declarations{}).users;
    const auto declared = std::ranges::find(users, user, &document::DeclaredUser::name);
    const auto given = declared == users.end() ? "" : read_given_password(*declared).value_or("");
    const std::string stored(
        trim(read_file(users_folder(folder) / user / kUserPassword).value_or("")));
    std::vector<std::string> fingerprints;
    if (!given.empty()) {
        fingerprints.push_back(password_fingerprint(user, given));
    }
    // Generated passwords are left out, so that regular rotations do not fill the record. Without
    // declarations or after the deletion of its line, any password may be from a file.
    if (!stored.empty() && (stored.size() != 2 * kGeneratedPasswordBytes || users.empty() ||
                            change.kind == guard::UserChange::Kind::remove)) {
        fingerprints.push_back(password_fingerprint(user, stored));
    }
    return fingerprints;
}

}  // namespace ballast
