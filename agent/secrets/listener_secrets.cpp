#include "agent/secrets/listener_secrets.hpp"

#include <fmt/format.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <array>
#include <set>
#include <string_view>

#include "agent/secrets/agent_credentials.hpp"
#include "agent/secrets/keytab.hpp"
#include "common/base/files.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/listeners.hpp"
#include "common/document/role_settings.hpp"
#include "common/tls/node_files.hpp"
#include "common/tls/server_pair.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

constexpr mode_t kOwnersAlone = 0400;
constexpr std::array kFiles{kOwnStore.pair, kOwnStore.authority, kGivenStore.pair,
                            kGivenStore.authority, kKeytab};
constexpr std::size_t kLargestKeytab = 256U << 10U;

std::unexpected<Error> with_code(Error error, const char* code) {
    return fail(ErrorKind::refused, std::move(error.message), code);
}

Result<tls::ServerPair> read_store(const ListenerStore& store, WallTime now) {
    auto read = tls::read_server_pair(store.source, now);
    return read ? std::move(read) : with_code(std::move(read).error(), "CERTIFICATES_UNUSABLE");
}

Result<bool> update_store(const fs::path& secrets, const ListenerStore& store, WallTime now) {
    TRY(auto read, read_store(store, now));
    const auto trusts_others =
        update_file_durably(secrets / store.authority, read.authority, kOwnersAlone);
    const auto shows_another = update_file_durably(secrets / store.pair, read.pair, kOwnersAlone);
    OPENSSL_cleanse(read.pair.data(), read.pair.size());
    TRY(const bool is_other_authority, trusts_others);
    TRY(const bool is_other_pair, shows_another);
    return is_other_authority || is_other_pair;
}

// A listener with mTLS never trusts the issuers in tls.crt: a public CA signs for anyone.
tls::Files given_files(const fs::path& folder, bool may_lack_ca) {
    auto files = tls::files_in(folder);
    if (!may_lack_ca && files.ca == files.certificate) {
        files.ca = folder / file_name::kCaCertificate;
    }
    return files;
}

Result<std::vector<KeytabEntry>> read_keytab(const fs::path& source,
                                             const std::vector<std::string>& principals) {
    const auto unusable = [&](std::string_view why) {
        return fail(ErrorKind::refused, fmt::format("{} {}", source.string(), why),
                    "KEYTAB_UNUSABLE");
    };
    const auto content = read_file(source, kLargestKeytab);
    if (!content) {
        return with_code(content.error(), "KEYTAB_UNUSABLE");
    }
    auto entries = parse_keytab(*content);
    if (!entries) {
        return unusable(entries.error().message);
    }
    for (const auto& principal : principals) {
        const auto is_its = [&](const KeytabEntry& entry) { return entry.principal == principal; };
        if (std::ranges::none_of(*entries, is_its)) {
            return unusable(fmt::format(
                "has no key for {}, the principal that clients request from the KDC", principal));
        }
        if (std::ranges::none_of(*entries, [&](const KeytabEntry& entry) {
                return is_its(entry) && entry.is_aes();
            })) {
            return unusable(
                fmt::format("has only keys of old encryption types for {}, which Java rejects; "
                            "create an aes256-cts key",
                            principal));
        }
    }
    return entries;
}

// Those of other documents.
void remove_fetched(const document::Document& document, const NodeIdentity& identity) {
    const auto all = wanted_secrets(document, identity);
    std::error_code ignored;  // there are none, as a rule
    for (const auto& entry : fs::directory_iterator(identity.secrets_dir / kFetched, ignored)) {
        const auto path = entry.path().string();
        if (std::ranges::none_of(all, [&](const WantedSecret& wanted) {
                return path.starts_with(wanted.folder.string());
            })) {
            fs::remove_all(path, ignored);
        }
    }
}

Result<bool> update_keytab(const fs::path& secrets, const std::vector<KeytabEntry>& entries) {
    const auto present = parse_keytab(read_file(secrets / kKeytab).value_or(""));
    auto merged = merge_keytabs(entries, present.value_or(std::vector<KeytabEntry>()));
    auto written = update_file_durably(secrets / kKeytab, merged, kOwnersAlone);
    OPENSSL_cleanse(merged.data(), merged.size());
    return written;
}

}  // namespace

std::vector<ListenerStore> listener_stores(const document::Document& document,
                                           const NodeFolder& folders,
                                           const NodeIdentity& identity) {
    const auto& security = document.security;
    const bool has_tls = identity.role == Role::kafka &&
                         std::ranges::any_of(document.kafka.listeners, &document::Listener::tls);
    const bool is_given = !security.certificates.empty();
    const bool has_peers =
        has_zookeeper_tls(security, identity.role) ||
        (runs_kafka(identity.role) && (security.replication_tls || security.replication_moves));
    std::vector<ListenerStore> stores;
    if (has_peers || (has_tls && !is_given)) {
        stores.push_back({.pair = kOwnStore.pair,
                          .authority = kOwnStore.authority,
                          .source = tls::files_of(folders)});
    }
    if (has_tls && is_given) {
        stores.push_back({.pair = kGivenStore.pair,
                          .authority = kGivenStore.authority,
                          .source = given_files(certificates_folder(document, identity),
                                                !verifies_clients(document))});
    }
    for (const auto& listener : document.kafka.listeners) {
        if (has_tls && !listener.certificates.empty()) {
            stores.push_back(
                {.pair = tls::listener_pair(listener.name),
                 .authority = tls::listener_authority(listener.name),
                 .source = tls::files_in(document::path_for(listener.certificates, identity.name)),
                 .listener = listener.name});
        }
    }
    return stores;
}

Result<void> check_fetched(const WantedSecret& wanted, const fs::path& folder, WallTime now) {
    if (wanted.field.empty()) {
        TRY_VOID(tls::read_server_pair(given_files(folder, wanted.may_lack_ca), now));
    } else {
        TRY_VOID(read_keytab(folder / kKeytabFile, wanted.names));
    }
    return {};
}

Result<void> check_listener_secrets(const document::Document& document, const NodeFolder& folders,
                                    const NodeIdentity& identity, WallTime now) {
    for (const auto& wanted : wanted_secrets(document, identity)) {
        std::error_code ignored;
        if (!fs::exists(wanted.folder, ignored)) {
            return fail(
                ErrorKind::refused,
                fmt::format("{} (vault:{}) has not been fetched yet", wanted.key, wanted.place),
                kNotFetched);
        }
    }
    for (const auto& store : listener_stores(document, folders, identity)) {
        TRY_VOID(read_store(store, now));
    }
    if (const auto names = kerberos_principals(document, identity); !names.empty()) {
        TRY_VOID(read_keytab(keytab_file(document, identity), names));
    }
    return {};
}

Result<void> begin_listener_secrets(const document::Document& document, const NodeFolder& folders,
                                    const NodeIdentity& identity) {
    std::set<std::string> needed;
    for (const auto& store : listener_stores(document, folders, identity)) {
        needed.insert({store.pair, store.authority});
    }
    if (!kerberos_principals(document, identity).empty()) {
        needed.insert(kKeytab);
    }
    for (const auto* file : kFiles) {
        std::error_code ignored;  // they are not there, as a rule
        if (!needed.contains(file)) {
            fs::remove(identity.secrets_dir / file, ignored);
        }
    }
    std::error_code absent;
    for (const auto& entry : fs::directory_iterator(identity.secrets_dir, absent)) {
        if (const auto file = entry.path().filename().string();
            file.starts_with(tls::kListenerFiles) && !needed.contains(file)) {
            fs::remove(entry.path(), absent);
        }
    }
    remove_fetched(document, identity);
    const auto mark = identity.secrets_dir / kClientsLogIn;
    const auto clients = clients_listener(document.kafka);
    if (identity.role != Role::kafka || (!clients.tls && clients.authentication.empty())) {
        std::error_code ignored;
        fs::remove(mark, ignored);
        return {};
    }
    TRY_VOID(make_secrets_folder(identity.secrets_dir));
    return write_file_durably(mark, "", kOwnersAlone);
}

bool has_listener_secrets(const fs::path& secrets) {
    return std::ranges::any_of(kFiles, [&](const char* file) {
        std::error_code error;
        return fs::exists(secrets / file, error);
    });
}

Result<ChangedSecrets> update_listener_secrets(const document::Document& document,
                                               const NodeFolder& folders,
                                               const NodeIdentity& identity, WallTime now,
                                               const StoreCheck& check) {
    const auto& secrets = identity.secrets_dir;
    const auto stores = listener_stores(document, folders, identity);
    const auto names = kerberos_principals(document, identity);
    ChangedSecrets changed;
    if (!stores.empty() || !names.empty()) {
        TRY_VOID(make_secrets_folder(secrets));
    }
    Result<void> outcome;
    for (const auto& store : stores) {
        const auto updated = [&]() -> Result<void> {
            TRY_VOID(check ? check(store) : Result<void>());
            TRY(const bool is_another, update_store(secrets, store, now));
            changed.certificates = changed.certificates || is_another;
            return {};
        }();
        outcome = outcome ? updated : outcome;
    }
    if (!names.empty()) {
        TRY(const auto entries, read_keytab(keytab_file(document, identity), names));
        TRY(changed.keytab, update_keytab(secrets, entries));
    }
    TRY_VOID(outcome);
    return changed;
}

}  // namespace ballast::agent
