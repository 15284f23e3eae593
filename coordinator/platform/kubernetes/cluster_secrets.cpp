#include "coordinator/platform/kubernetes/cluster_secrets.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "common/base/alphanumeric.hpp"
#include "common/base/base64.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast::coordinator {
namespace {

constexpr int kMostTries = 10;
constexpr std::size_t kLargestSecret = std::size_t{1} << 20U;
constexpr const char* kCaSecret = "-ca";
constexpr const char* kNodesSecret = "-nodes";
constexpr const char* kUsersSecret = "-user-credentials";
// Begins the keys of those files in pki/ that have no fixed key.
constexpr std::string_view kPkiKeyPrefix = "pki.";

using Texts = std::map<std::string, std::string>;

struct KeptFile {
    std::string key;  // in the Secret
    std::filesystem::path file;
};

// A key cannot contain '/', so "my_app/password" becomes "my__app_password".
std::string secret_key_of(std::string_view path) {
    std::string key;
    for (const char c : path) {
        key.append(c == '_' ? 2 : 1, c == '/' ? '_' : c);
    }
    return key;
}

// Empty if the key stands for no file that is stored: a hidden one, or one outside the directory.
std::string path_of_secret_key(std::string_view key) {
    std::string path;
    for (std::size_t i = 0; i < key.size(); ++i) {
        const bool is_doubled = key.substr(i).starts_with("__");
        path += key[i] == '_' && !is_doubled ? '/' : key[i];
        i += is_doubled ? 1 : 0;
    }
    const bool is_plain = is_alphanumeric_or(key, "._-");
    const auto framed = "/" + path + "/";
    return is_plain && !framed.contains("/.") && !framed.contains("//") ? path : "";
}

// The files below `directory`, and those that the keys of `texts` stand for.
Result<std::vector<KeptFile>> files_below(const std::filesystem::path& directory,
                                          std::string_view prefix, const Texts& texts) {
    std::vector<KeptFile> files;
    for (const auto& [key, text] : texts) {
        const auto path =
            key.starts_with(prefix) ? path_of_secret_key(key.substr(prefix.size())) : "";
        if (!path.empty()) {
            files.push_back({key, directory / path});
        }
    }
    std::error_code error;
    std::filesystem::recursive_directory_iterator entry(directory, error);
    if (error == std::errc::no_such_file_or_directory) {
        return files;
    }
    for (; !error && entry != std::filesystem::recursive_directory_iterator();
         entry.increment(error)) {
        const auto path = entry->path().lexically_relative(directory).string();
        const auto key = secret_key_of(path);
        std::error_code gone;
        if (entry->is_regular_file(gone) && path_of_secret_key(key) == path &&
            !texts.contains(std::string(prefix) + key)) {
            files.push_back({std::string(prefix) + key, entry->path()});
        }
    }
    if (error) {
        return std::unexpected(system_error("cannot list " + directory.string(), error.value()));
    }
    return files;
}

// `texts` is the content of the Secret, which may name files that do not exist yet.
Result<std::vector<KeptFile>> files_of_operators(const ClusterFolder& folder, const Texts& texts) {
    const auto coordinator = folder.coordinator();
    std::vector<KeptFile> files{{file_name::kCaCertificate, folder.ca_certificate()},
                                {file_name::kCaKey, folder.ca_key()},
                                {file_name::kOperatorCertificate, folder.operator_certificate()},
                                {file_name::kOperatorKey, folder.operator_key()},
                                {"coordinator.crt", coordinator.certificate()},
                                {"coordinator.key", coordinator.key()},
                                {"token", folder.coordinator_token()}};
    TRY(const auto others, files_below(folder.pki(), kPkiKeyPrefix, texts));
    for (const auto& other : others) {
        if (other.file != folder.pki() / kReplicationPassword &&
            std::ranges::find(files, other.file, &KeptFile::file) == files.end()) {
            files.push_back(other);
        }
    }
    return files;
}

Result<std::vector<KeptFile>> files_of_users(const ClusterFolder& folder, const Texts& texts) {
    return files_below(folder.root / "users", "", texts);
}

std::vector<KeptFile> files_of_nodes(const ClusterFolder& folder, const ClusterNodes& cluster) {
    std::vector<KeptFile> files{{kReplicationPassword, folder.pki() / kReplicationPassword}};
    for (const auto& node : cluster.nodes) {
        const auto place = folder.node(node.name);
        const auto host = host_of(node.address);
        files.push_back({host + ".crt", place.certificate()});
        files.push_back({host + ".key", place.key()});
    }
    return files;
}

// As Kubernetes has it.
struct Secret {
    Json::Value object;
    Texts texts;
};

Result<std::optional<Secret>> read_secret(const KubernetesApi& api, const std::string& name) {
    auto object = run_here(api.ask({.resource = kSecrets, .name = name}));
    if (!object && object.error().kind == ErrorKind::not_found) {
        return std::nullopt;
    }
    TRY_VOID(object);
    Secret secret{.object = *std::move(object), .texts = {}};
    const auto& data = secret.object["data"];
    for (const auto& key : data.getMemberNames()) {
        const auto text = data[key].isString() ? from_base64(data[key].asString()) : std::nullopt;
        if (!text) {
            return fail(ErrorKind::invalid,
                        fmt::format("Secret {}: {} is not valid base64", name, key));
        }
        secret.texts[key] = *text;
    }
    return secret;
}

std::string text_in(const Secret& secret, const std::string& key) {
    const auto text = secret.texts.find(key);
    return text == secret.texts.end() ? "" : text->second;
}

Result<void> place(const Texts& texts, const std::vector<KeptFile>& files) {
    for (const auto& [key, file] : files) {
        const auto text = texts.find(key);
        std::error_code error;
        if (text == texts.end()) {
            std::filesystem::remove(file, error);
            continue;
        }
        TRY_VOID(make_folders(file.parent_path(), kPrivateFolder));
        TRY_VOID(update_file_durably(file, text->second, kPrivateFile));
    }
    return {};
}

Result<Texts> collect(const std::vector<KeptFile>& files) {
    Texts texts;
    for (const auto& [key, file] : files) {
        auto text = read_file(file);
        if (text) {
            texts[key] = *std::move(text);
        } else if (text.error().kind != ErrorKind::not_found) {
            return std::unexpected(std::move(text).error());
        }
    }
    return texts;
}

Result<Texts> collect_nodes(const ClusterFolder& folder, const ClusterNodes& cluster) {
    auto files = files_of_nodes(folder, cluster);
    files.push_back({file_name::kCaCertificate, folder.ca_certificate()});
    return collect(files);
}

// False: somebody was quicker, and all is to be read again.
Result<bool> write_secret(const KubernetesApi& api, const std::string& cluster,
                          const std::string& name, const std::optional<Secret>& present,
                          const Texts& wanted, const std::vector<std::string>& removed = {}) {
    Json::Value object;
    if (present) {
        object = present->object;  // with its resourceVersion, and what else is in it
    } else {
        object = new_config_map(cluster, name);
        object["kind"] = "Secret";
        object["type"] = "Opaque";
    }
    const auto had = present ? present->texts : Texts();
    auto next = had;
    for (const auto& [key, text] : wanted) {
        next[key] = text;
    }
    for (const auto& key : removed) {
        next.erase(key);
    }
    if (next == had) {
        return true;
    }
    std::size_t bytes = 0;
    object["data"] = Json::Value(Json::objectValue);
    for (const auto& [key, text] : next) {
        object["data"][key] = to_base64(text);
        bytes += text.size();
    }
    if (bytes > kLargestSecret) {
        return fail(
            ErrorKind::refused,
            fmt::format(
                "Secret {} would have {} bytes, but Kubernetes allows 1 MiB{}", name, bytes,
                name.ends_with(kUsersSecret) ? "; make room with `ballast user delete`" : ""),
            "SECRET_FULL");
    }
    const auto written =
        run_here(api.ask({.verb = present ? KubernetesVerb::update : KubernetesVerb::create,
                          .resource = kSecrets,
                          .name = present ? name : "",
                          .body = std::move(object)}));
    if (written) {
        return true;
    }
    const auto& error = written.error();
    const bool again = error.code == kConflict || (present && error.kind == ErrorKind::not_found);
    return again ? Result<bool>(false) : std::unexpected(error);
}

// Repeats `attempt` while it loses against another writer.
template <class Attempt>
Result<void> until_written(const std::string& cluster, Attempt attempt) {
    for (int i = 0; i < kMostTries; ++i) {
        TRY(const bool written, attempt());
        if (written) {
            return {};
        }
    }
    return fail(
        ErrorKind::unreachable,
        fmt::format("cannot update the Secrets of {}, because another client keeps changing them",
                    cluster));
}

// Applies the difference between `saved` and `now` to a Secret. The key of a missing file is
// removed only if it begins with `removable`, so that the CA and the nodes' keys are never lost.
Result<void> save_difference(const KubernetesApi& api, const std::string& cluster,
                             const std::string& name, Texts& saved, Texts now,
                             std::optional<std::string_view> removable) {
    if (now == saved) {
        return {};
    }
    auto changed = now;
    std::vector<std::string> removed;
    for (const auto& [key, text] : saved) {
        if (now.contains(key) && now.at(key) == text) {
            changed.erase(key);
        } else if (!now.contains(key) && removable && key.starts_with(*removable)) {
            removed.push_back(key);
        }
    }
    const auto attempt = [&]() -> Result<bool> {
        TRY(const auto present, read_secret(api, name));
        return write_secret(api, cluster, name, present, present ? changed : now, removed);
    };
    TRY_VOID(until_written(cluster, attempt));
    saved = std::move(now);
    return {};
}

// A CA rotation adds a certificate to ca.crt and later removes one, and the coordinator can die
// before it has written both Secrets.
bool share_an_authority(const std::string& one, const std::string& other) {
    return !one.empty() && !other.empty() && (one.contains(other) || other.contains(one));
}

// The certificates and keys that the CA issued to former members. A pod that returns gets new ones,
// because a CA rotation would pass over these.
std::vector<std::string> keys_of_former_members(const Texts& stored, const Texts& members) {
    std::vector<std::string> keys;
    for (const auto& [key, certificate] : stored) {
        if (!key.ends_with(".crt") || members.contains(key)) {
            continue;
        }
        const auto pair = key.substr(0, key.rfind('.')) + ".key";
        const auto look =
            look_at_certificate(certificate, "", members.at(file_name::kCaCertificate));
        if (stored.contains(pair) && look && look->is_of_authority) {
            keys.insert(keys.end(), {key, pair});
        }
    }
    return keys;
}

}  // namespace

Result<void> SecretStore::synchronize(const KubernetesApi& api, const ClusterNodes& cluster,
                                      const std::vector<document::Listener>& planned) {
    // As lock_state(), whose holders call save(): the file lock must come before the mutex.
    TRY_VOID(make_folders(folder_.root, kPrivateFolder));
    TRY(const auto state, FileLock::wait(folder_.state_lock()));
    const std::scoped_lock lock(mutex_);
    TRY_VOID(save_changes(api));
    cluster_ = cluster;
    TRY_VOID(until_written(cluster.cluster, [&] { return load_once(api, planned); }));
    return load_users(api);
}

Result<void> SecretStore::save(const KubernetesApi& api) {
    const std::scoped_lock lock(mutex_);
    return save_changes(api);
}

// True: the Secrets have what the folder has.
Result<bool> SecretStore::load_once(const KubernetesApi& api,
                                    const std::vector<document::Listener>& planned) {
    const auto authority_name = cluster_.cluster + kCaSecret;
    const auto nodes_name = cluster_.cluster + kNodesSecret;
    TRY(const auto authority, read_secret(api, authority_name));
    TRY(auto nodes, read_secret(api, nodes_name));
    if (!authority && nodes) {
        return fail(
            ErrorKind::refused,
            fmt::format("Secret {} is missing, and it holds the CA that the nodes trust; restore "
                        "it, or delete Secret {} as well and then delete all pods of the cluster",
                        authority_name, nodes_name));
    }
    const auto stored = authority ? authority->texts : Texts();
    TRY(const auto operators, files_of_operators(folder_, stored));
    TRY_VOID(place(stored, operators));
    auto node_texts = nodes ? nodes->texts : Texts();
    if (nodes && !share_an_authority(node_texts[file_name::kCaCertificate],
                                     text_in(*authority, file_name::kCaCertificate))) {
        // What another authority signed is worth nothing.
        std::erase_if(node_texts,
                      [](const auto& text) { return text.first != kReplicationPassword; });
    }
    TRY_VOID(place(node_texts, files_of_nodes(folder_, cluster_)));
    TRY_VOID(make_credentials(folder_, cluster_, planned));
    // The authority first: nodes never have certificates of one that is lost.
    TRY(auto operator_texts, collect(operators));
    TRY(const bool is_kept,
        write_secret(api, cluster_.cluster, authority_name, authority, operator_texts));
    if (!is_kept) {
        return false;
    }
    TRY(node_texts, collect_nodes(folder_, cluster_));
    TRY(const bool has_nodes,
        write_secret(api, cluster_.cluster, nodes_name, nodes, node_texts,
                     keys_of_former_members(nodes ? nodes->texts : Texts(), node_texts)));
    if (has_nodes) {
        saved_[kCaSecret] = std::move(operator_texts);
        saved_[kNodesSecret] = std::move(node_texts);
    }
    return has_nodes;
}

// Without the Secret, the files are the only copy, so they are kept and saved.
Result<void> SecretStore::load_users(const KubernetesApi& api) {
    TRY(const auto secret, read_secret(api, cluster_.cluster + kUsersSecret));
    if (!secret) {
        saved_[kUsersSecret] = {};
        return save_changes(api);
    }
    TRY(const auto files, files_of_users(folder_, secret->texts));
    TRY_VOID(place(secret->texts, files));
    for (const auto& kept : files) {
        std::error_code not_empty;
        std::filesystem::remove(kept.file.parent_path(), not_empty);
    }
    TRY(saved_[kUsersSecret], collect(files));
    return {};
}

Result<void> SecretStore::save_changes(const KubernetesApi& api) {
    // Before the first complete load, the files are not known to be newer than the Secrets.
    if (!saved_.contains(kUsersSecret)) {
        return {};
    }
    const auto save_one = [&](const char* suffix, Texts now,
                              std::optional<std::string_view> removable) {
        return save_difference(api, cluster_.cluster, cluster_.cluster + suffix, saved_[suffix],
                               std::move(now), removable);
    };
    // The authority first, as in load_once().
    TRY(const auto operators, files_of_operators(folder_, {}));
    TRY(auto operator_texts, collect(operators));
    TRY_VOID(save_one(kCaSecret, std::move(operator_texts), kPkiKeyPrefix));
    TRY(auto node_texts, collect_nodes(folder_, cluster_));
    TRY_VOID(save_one(kNodesSecret, std::move(node_texts), std::nullopt));
    TRY(const auto users, files_of_users(folder_, {}));
    TRY(auto user_texts, collect(users));
    return save_one(kUsersSecret, std::move(user_texts), std::string_view());
}

}  // namespace ballast::coordinator
