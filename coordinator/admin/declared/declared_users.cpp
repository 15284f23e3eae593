#include "coordinator/admin/declared/declared_users.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/marked_text.hpp"
#include "common/base/utf8.hpp"
#include "common/document/checks.hpp"
#include "common/document/listeners.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"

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

// Returns what was done; empty if the user has everything.
Result<std::string> complete_credentials(const AdminCluster& cluster,
                                         const document::Document& document,
                                         const document::DeclaredUser& user,
                                         const std::set<std::string>& logins) {
    if (!listener_of_user(document, user)) {
        return fail(ErrorKind::not_found, "the brokers do not have its listener yet");
    }
    auto required = required_credentials(document, user.authentication);
    TRY(const auto given, read_given_password(user));
    const auto users = users_folder(cluster.folder);
    TRY(const auto files, read_credential_files(users / user.name));
    const auto is_in_kafka = [&](kafka::ScramMechanism mechanism) {
        return logins.contains(fmt::format(
            "{} SCRAM-SHA-{}", user.name, mechanism == kafka::ScramMechanism::sha_256 ? 256 : 512));
    };
    const bool has_password = files.contains(kUserPassword) &&
                              !files.contains(kUserPendingPassword) &&
                              (given.empty() || files.at(kUserPassword) == given + "\n");
    if (has_password && std::ranges::all_of(required.mechanisms, is_in_kafka)) {
        required.mechanisms.clear();
    }
    required.certificate = required.certificate && needs_new_certificate(cluster.folder, files);
    if (required.mechanisms.empty() && !required.certificate) {
        return std::string();
    }
    const auto* const what = required.mechanisms.empty() ? "issued a certificate to"
                             : files.empty()             ? "created"
                                                         : "set the password of";
    TRY(const auto lock, lock_state(cluster.folder));
    ClusterIssuer issuer(cluster);
    TRY_VOID(UserAccounts(users, std::move(required), issuer).complete(user.name, given));
    return fmt::format("{} user {}", what, user.name);
}

}  // namespace

void apply_declared_user(const AdminCluster& cluster, const document::Document& document,
                         const document::DeclaredUser& user, const std::set<std::string>& logins,
                         DeclarationReport& report) {
    const auto done = complete_credentials(cluster, document, user, logins);
    if (!done) {
        report.add_failure("user " + user.name, done.error());
    } else if (!done->empty()) {
        report.done.push_back(*done);
    }
}

Result<bool> delete_declared_user(const AdminCluster& cluster, const std::string& name) {
    TRY(const auto lock, lock_state(cluster.folder));
    ClusterIssuer issuer(cluster);
    const auto removed = UserAccounts(users_folder(cluster.folder), {}, issuer).remove(name);
    if (!removed && removed.error().kind != ErrorKind::not_found) {
        return std::unexpected(removed.error());
    }
    return removed.has_value();
}

}  // namespace ballast
