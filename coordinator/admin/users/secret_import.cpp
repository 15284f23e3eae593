#include "coordinator/admin/users/secret_import.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {
namespace {

constexpr std::string_view kImported = "imported";

struct ImportVerdict {
    std::string_view result;
    std::string reason = {};
};

struct ImportedUser {
    std::string name;
    CredentialFiles files;        // those of the request
    CredentialFiles before = {};  // those of the coordinator
};

Result<std::vector<ImportedUser>> parse_imported_users(
    const std::vector<api::SecretImportUser>& entries) {
    std::vector<ImportedUser> users;
    std::set<std::string> names;
    for (const auto& entry : entries) {
        ImportedUser user{.name = entry.name};
        if (!is_plain_user_name(user.name) || !names.insert(user.name).second) {
            return fail(
                ErrorKind::invalid,
                fmt::format("'{}' is not a valid user name, or it occurs twice", user.name));
        }
        const auto files = api::write(entry.files);
        for (const auto& file : files.getMemberNames()) {
            user.files[file] = files[file].asString();
        }
        users.push_back(std::move(user));
    }
    return users;
}

// It is put into a quoted JAAS value without escaping.
bool is_usable_password(std::string_view text) {
    const auto password = trim(text);
    return !password.empty() && std::ranges::all_of(password, [](char c) {
        return c > ' ' && c <= '~' && c != '"' && c != '\\';
    });
}

ImportVerdict judge_imported_user(const ImportedUser& user, const std::vector<std::string>& cas) {
    bool adds = false;
    for (const auto& [file, text] : user.files) {
        const bool is_pending = file == kUserPendingPassword;
        // A confirmed password counts for the pending one too: an old change must not be reopened.
        const auto present = user.before.find(
            is_pending && !user.before.contains(file) ? std::string(kUserPassword) : file);
        if (present != user.before.end()) {
            if (present->second != text) {
                return {"conflict",
                        fmt::format("the coordinator has a different {}", present->first)};
            }
            continue;
        }
        if ((is_pending || file == kUserPassword) && !is_usable_password(text)) {
            return {"rejected", fmt::format("its file {} does not contain a valid password", file)};
        }
        if (file == kUserCertificate && !is_of_any(text, cas)) {
            return {"rejected", "its certificate was not issued by this cluster's CA"};
        }
        adds = true;
    }
    return {adds ? kImported : std::string_view("unchanged")};
}

Result<ImportVerdict> judge_imported_key(const ClusterFolder& folder, const std::string& key,
                                         const std::vector<std::string>& cas) {
    const auto ca = std::ranges::find_if(
        cas, [&](const std::string& one) { return tls::Authority::load(one, key).has_value(); });
    if (ca == cas.end()) {
        return fail(ErrorKind::refused,
                    "nothing was imported, because pki/ca.key is not the key of this cluster's CA; "
                    "check that the directory belongs to this cluster, or move the key out of it "
                    "if the CA has been rotated since",
                    "OTHER_CA");
    }
    const auto present = read_file(folder.ca_key());
    if (!present && present.error().kind != ErrorKind::not_found) {
        return std::unexpected(present.error());
    }
    if (!present) {
        return ImportVerdict{kImported};
    }
    return tls::Authority::load(*ca, *present)
               ? ImportVerdict{"unchanged"}
               : ImportVerdict{"conflict", "the coordinator signs with a different CA key"};
}

// The coordinator needs it for new nodes, and has it already if its own host has a node.
ImportVerdict judge_replication_password(const ClusterFolder& folder, const std::string& password) {
    if (const auto present = find_replication_password(folder);
        present && first_password_file(*present) != first_password_file(password)) {
        return {"conflict", "the coordinator has a different one"};
    }
    if (trim(password).empty()) {
        return {"rejected", "it is empty"};
    }
    return {read_file(folder.pki() / kReplicationPassword) ? std::string_view("unchanged")
                                                           : kImported};
}

// The certificate comes first, because whoever finds the key expects it.
Result<void> store_ca_key(const ClusterFolder& folder, const std::string& key) {
    TRY(const auto trusted, read_file(folder_with_ca(folder).ca_certificate()));
    TRY_VOID(make_folders(folder.pki(), kPrivateFolder));
    TRY_VOID(update_file_durably(folder.ca_certificate(), trusted, kPrivateFile));
    return write_file_durably(folder.ca_key(), key, kPrivateFile);
}

// Users that cannot be saved are removed again, or they would make every later save fail too.
Result<void> store_imported_users(const AdminCluster& cluster,
                                  const std::vector<ImportedUser>& users) {
    const auto directory = users_folder(cluster.folder);
    for (const auto& user : users) {
        auto files = user.before;
        files.insert(user.files.begin(), user.files.end());
        TRY_VOID(write_credential_files(directory / user.name, files));
    }
    auto saved = cluster.save_secrets();
    if (!saved) {
        for (const auto& user : users) {
            TRY_VOID(write_credential_files(directory / user.name, user.before));
        }
    }
    return saved;
}

}  // namespace

Result<AdminAnswer> import_secrets(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::SecretImportRequest>(request.body));
    const auto& key = *body.ca_key;
    const auto& password = *body.replication_password;
    if (body.replication_password.is_set() && !body.ca_key.is_set()) {
        return fail(ErrorKind::invalid,
                    "replication_password requires ca_key, which proves that it is this cluster's");
    }
    TRY(auto users, parse_imported_users(*body.users));

    TRY(const auto lock, lock_state(cluster.folder));
    TRY(const auto authorities, read_authorities(folder_with_ca(cluster.folder)));
    auto cas = authorities.others;
    cas.push_back(authorities.signing);

    api::SecretImport report{.dry_run = *body.dry_run};
    const auto is_added = [&](const char* kind, const std::string& name,
                              const ImportVerdict& verdict) {
        report.items.push_back({kind, name, std::string(verdict.result), verdict.reason});
        return verdict.result == kImported;
    };
    bool adds_key = false;
    if (body.ca_key.is_set()) {
        TRY(const auto verdict, judge_imported_key(cluster.folder, key, cas));
        adds_key = is_added("ca_key", file_name::kCaKeyPath, verdict);
    }
    const bool adds_password = body.replication_password.is_set() &&
                               is_added("replication_password", "pki/replication.password",
                                        judge_replication_password(cluster.folder, password));
    std::vector<ImportedUser> added;
    for (auto& user : users) {
        TRY(user.before, read_credential_files(users_folder(cluster.folder) / user.name));
        if (is_added("user", user.name, judge_imported_user(user, cas))) {
            added.push_back(std::move(user));
        }
    }
    AdminAnswer answer{api::write(report)};
    if (report.dry_run) {
        return answer;
    }
    if (adds_key) {
        TRY_VOID(store_ca_key(cluster.folder, key));
    }
    if (adds_password) {
        TRY_VOID(write_file_durably(cluster.folder.pki() / kReplicationPassword, password,
                                    kPrivateFile));
    }
    // Also without new users: an interrupted import may have written files that are not saved yet.
    TRY_VOID(store_imported_users(cluster, added));
    if (adds_key || adds_password || !added.empty()) {
        answer.event = fmt::format(
            "imported {}{}the credentials of {}", adds_key ? "the CA key and " : "",
            adds_password ? "the replication password and " : "", counted(added.size(), "user"));
    }
    return answer;
}

}  // namespace ballast
