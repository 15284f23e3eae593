#include "coordinator/platform/kubernetes/cluster_secrets.hpp"

#include <fmt/format.h>

#include <map>
#include <optional>
#include <vector>

#include "common/base/base64.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/placed_cluster.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kAuthority = "ca.crt";
constexpr int kMostTries = 10;

using Texts = std::map<std::string, std::string>;

struct KeptFile {
    std::string key;  // in the Secret
    std::filesystem::path file;
};

std::vector<KeptFile> files_of_operators(const ClusterFolder& folder) {
    const auto coordinator = folder.coordinator();
    return {{kAuthority, folder.ca_certificate()},
            {"ca.key", folder.ca_key()},
            {"operator.crt", folder.operator_certificate()},
            {"operator.key", folder.operator_key()},
            {"coordinator.crt", coordinator.certificate()},
            {"coordinator.key", coordinator.key()},
            {"token", folder.coordinator_token()}};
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
    if (!object) {
        return std::unexpected(std::move(object).error());
    }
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
        TRY([[maybe_unused]] const bool written,
            update_file_durably(file, text->second, kPrivateFile));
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

// False: somebody was quicker, and all is to be read again.
Result<bool> write_secret(const KubernetesApi& api, const std::string& cluster,
                          const std::string& name, const std::optional<Secret>& present,
                          const Texts& wanted) {
    Json::Value object;
    if (present) {
        object = present->object;  // with its resourceVersion, and what else is in it
    } else {
        object["apiVersion"] = "v1";
        object["kind"] = "Secret";
        object["type"] = "Opaque";
        object["metadata"]["name"] = name;
        object["metadata"]["labels"] = labels_of(cluster);
    }
    const auto had = present ? present->texts : Texts();
    for (const auto& [key, text] : wanted) {
        const auto old = had.find(key);
        if (old == had.end() || old->second != text) {
            object["stringData"][key] = text;  // the server puts it into `data`
        }
    }
    if (!object.isMember("stringData")) {
        return true;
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

// True: the Secrets have what the folder has.
Result<bool> keep_once(const KubernetesApi& api, const ClusterNodes& cluster,
                       const ClusterFolder& folder) {
    const auto authority_name = cluster.cluster + "-ca";
    const auto nodes_name = cluster.cluster + "-nodes";
    TRY(const auto authority, read_secret(api, authority_name));
    TRY(auto nodes, read_secret(api, nodes_name));
    if (!authority && nodes) {
        return fail(
            ErrorKind::refused,
            fmt::format("Secret {} is missing, and it holds the CA that the nodes trust; restore "
                        "it, or delete Secret {} as well and then delete all pods of the cluster",
                        authority_name, nodes_name));
    }
    const auto operators = files_of_operators(folder);
    auto pairs = files_of_nodes(folder, cluster);
    TRY_VOID(place(authority ? authority->texts : Texts(), operators));
    auto node_texts = nodes ? nodes->texts : Texts();
    if (nodes && node_texts[kAuthority] != text_in(*authority, kAuthority)) {
        // What another authority signed is worth nothing.
        std::erase_if(node_texts,
                      [](const auto& text) { return text.first != kReplicationPassword; });
    }
    TRY_VOID(place(node_texts, pairs));
    TRY_VOID(make_credentials(folder, cluster));
    // The authority first: nodes never have certificates of one that is lost.
    TRY(const auto operator_texts, collect(operators));
    TRY(const bool is_kept,
        write_secret(api, cluster.cluster, authority_name, authority, operator_texts));
    if (!is_kept) {
        return false;
    }
    pairs.push_back({kAuthority, folder.ca_certificate()});
    TRY(node_texts, collect(pairs));
    return write_secret(api, cluster.cluster, nodes_name, nodes, node_texts);
}

}  // namespace

Result<void> keep_secrets(const KubernetesApi& api, const ClusterNodes& cluster,
                          const ClusterFolder& folder) {
    for (int i = 0; i < kMostTries; ++i) {
        TRY(const bool kept, keep_once(api, cluster, folder));
        if (kept) {
            return {};
        }
    }
    return fail(
        ErrorKind::unreachable,
        fmt::format("cannot update the Secrets of {}, because another client keeps changing them",
                    cluster.cluster));
}

}  // namespace ballast::coordinator
