#include "coordinator/cli/up/purge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <string_view>

#include "common/base/display_width.hpp"
#include "coordinator/platform/local/log_directory.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/local/path_rules.hpp"
#include "coordinator/state/cluster_id.hpp"

namespace ballast::cli {
namespace {

using Paths = std::vector<std::filesystem::path>;

constexpr std::array<std::string_view, 11> kClusterEntries = {"pki",
                                                              "coordinator",
                                                              file_name::kDocument,
                                                              "cluster-id",
                                                              "users",
                                                              "removed",
                                                              "replaced",
                                                              file_name::kStateLock,
                                                              "cli-token",
                                                              "before-migration.json",
                                                              "declarations.yaml"};
// These go last, by name: they make a broken-off purge findable.
constexpr std::array<std::string_view, 3> kLastEntries = {"nodes", file_name::kRecord,
                                                          file_name::kUpLock};
constexpr std::array<std::string_view, 8> kNodeEntries = {
    "pki",           "run", "config", "log", "volume", file_name::kEnvironment, file_name::kRack,
    file_name::kNode};

template <std::size_t N>
bool is_one_of(const std::array<std::string_view, N>& names, const std::string& name) {
    return std::ranges::find(names, name) != names.end();
}

bool is_temporary(const std::string& name) {
    return name.starts_with(".") && name.ends_with(".tmp");
}

Paths entries_of(const std::filesystem::path& folder) {
    Paths entries;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
        entries.push_back(entry.path());
    }
    std::ranges::sort(entries);
    return entries;
}

// One outside of the nodes' folders: it is the cluster's where its meta.properties says so.
void list_log_directory(const LogDirectory& directory, const ClusterFolder& folder,
                        const std::string& cluster_id, PurgeList& list) {
    if (!directory.holds_data()) {
        return;  // not a folder that a broker has used
    }
    const auto leave = [&](std::string reason) {
        list.strangers.push_back({directory.path, std::move(reason)});
    };
    if (!directory.cluster_id) {
        leave("it has no meta.properties that identifies the cluster its partitions belong to");
    } else if (cluster_id.empty()) {
        leave("this cluster's ID is unknown, so Ballast cannot verify that the data belongs to it");
    } else if (*directory.cluster_id != cluster_id) {
        leave(fmt::format("its meta.properties has cluster ID '{}', but this cluster's ID is '{}'",
                          printable(*directory.cluster_id), cluster_id));
    } else {
        list.doomed.insert(list.doomed.end(), directory.made_by_kafka.begin(),
                           directory.made_by_kafka.end());
        for (const auto& other : directory.others) {
            list.strangers.push_back({other});
        }
        // Elsewhere the empty folder may be a mount point, or where its owner wants it.
        if (directory.path.parent_path() == folder.root) {
            list.doomed.push_back(directory.path);
        }
    }
}

// Each once, though the brokers may have been several.
void list_log_directories(const ClusterFolder& folder, const document::Document& document,
                          const std::vector<NodeIdentity>& nodes, PurgeList& list) {
    const auto cluster_id = kept_cluster_id(folder);
    std::set<std::filesystem::path> split;
    for (const std::filesystem::path dir : document.kafka.storage_dirs) {
        if (dir.is_absolute()) {
            list_log_directory(look_at_log_directory(dir), folder, cluster_id, list);
            continue;
        }
        for (const auto& node : nodes) {
            const auto home = folder.node(node.name);
            const auto inside = home.root.string() + "/";
            for (const auto& part : as_broker_reads(home.volume() / dir, home.log())) {
                if (node.role == Role::kafka && !part.string().starts_with(inside)) {
                    split.insert(part);
                }
            }
        }
    }
    for (const auto& dir : split) {
        if (look_at_log_directory(dir).holds_data()) {
            list.strangers.push_back(
                {dir,
                 "brokers created it from a path that contains a comma; delete its partitions "
                 "manually if they belonged to this cluster"});
        }
    }
}

void list_node(const NodeFolder& node, PurgeList& list) {
    if (const auto identity = read_identity(node)) {
        std::error_code error;
        if (identity->secrets_dir.filename() == identity->name &&
            std::filesystem::exists(identity->secrets_dir, error)) {
            list.doomed.push_back(identity->secrets_dir);
        }
    }
    // node.json goes last: a broken-off purge still knows what else was the node's.
    for (const auto name : kNodeEntries) {
        std::error_code error;
        const auto path = node.root / name;
        if (std::filesystem::exists(std::filesystem::symlink_status(path, error))) {
            list.doomed.push_back(path);
        }
    }
    for (const auto& entry : entries_of(node.root)) {
        const auto name = entry.filename().string();
        if (is_temporary(name)) {
            list.doomed.push_back(entry);
        } else if (!is_one_of(kNodeEntries, name)) {
            list.strangers.push_back({entry});
        }
    }
    list.doomed.push_back(node.root);
}

// A folder that still holds something stays; anything that we listed goes with its content.
Result<void> remove(const std::filesystem::path& path, const PurgeList& list) {
    std::error_code error;
    const bool holds_strangers = std::ranges::any_of(list.strangers, [&](const auto& stranger) {
        return stranger.path == path || stranger.path.string().starts_with(path.string() + "/");
    });
    if (holds_strangers) {
        return {};
    }
    std::filesystem::remove_all(path, error);
    if (error) {
        return std::unexpected(system_error("cannot delete " + path.string(), error.value()));
    }
    return {};
}

}  // namespace

Result<PurgeList> list_purge(const ClusterFolder& folder, const ClusterRecord& record) {
    PurgeList list;
    TRY(const auto nodes, read_nodes(folder));
    // First, since all that proves whose they are lies in the cluster's folder. Without a document
    // a purge was broken off when they were done.
    const auto document = read_cluster_document(folder);
    if (document) {
        list_log_directories(folder, *document, nodes, list);
    } else if (document.error().kind != ErrorKind::not_found) {
        return std::unexpected(in_context(
            document.error(),
            "cannot determine the cluster's log directories (fix the cluster configuration, or "
            "delete it to purge only what is inside the cluster directory)"));
    }
    for (const auto& entry : entries_of(folder.nodes())) {
        list_node({entry}, list);
    }
    for (const auto& entry : entries_of(folder.root)) {
        const auto name = entry.filename().string();
        if (is_one_of(kClusterEntries, name) || is_temporary(name)) {
            list.doomed.push_back(entry);
        } else if (!is_one_of(kLastEntries, name) &&
                   std::ranges::find(list.doomed, entry) == list.doomed.end()) {
            list.strangers.push_back({entry});
        }
    }
    const auto leaf = secrets_leaf(record.name, record.block);
    for (const auto& node : nodes) {
        const auto secrets = node.secrets_dir.parent_path();
        std::error_code error;
        if (secrets.filename() == leaf && std::filesystem::exists(secrets, error) &&
            std::ranges::find(list.doomed, secrets) == list.doomed.end()) {
            list.doomed.push_back(secrets);
        }
    }
    return list;
}

Result<void> purge(const ClusterFolder& folder, ClusterRecord record, const PurgeList& list,
                   AddressClaims& claims, ClusterIndex& index) {
    record.purging = true;
    TRY_VOID(write_record(folder, record));
    for (const auto& path : list.doomed) {
        TRY_VOID(remove(path, list));
    }
    std::error_code ignored;
    std::filesystem::remove(folder.nodes(), ignored);  // stays where strangers are in it
    TRY_VOID(claims.release(record.block, folder.root));
    std::filesystem::remove(folder.record(), ignored);
    std::filesystem::remove(folder.lock(), ignored);
    std::filesystem::remove(folder.root, ignored);
    return index.remove(folder.root);
}

}  // namespace ballast::cli
