#include "coordinator/platform/local/node_layout.hpp"

#include <fmt/format.h>
#include <linux/magic.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <string_view>

#include "common/base/files.hpp"
#include "common/cluster/metadata_from.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/broker_ids.hpp"
#include "common/document/members.hpp"
#include "common/document/pools.hpp"
#include "common/kafka/metadata_copy.hpp"
#include "common/kafka/uuid.hpp"
#include "coordinator/model/bootstrap_rule.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/state/cluster_id.hpp"

namespace ballast {
namespace {

bool is_private_memory(const std::filesystem::path& folder) {
    struct stat status{};
    struct statfs kind{};
    return ::lstat(folder.c_str(), &status) == 0 && S_ISDIR(status.st_mode) &&
           status.st_uid == ::getuid() && (status.st_mode & 077) == 0 &&
           ::statfs(folder.c_str(), &kind) == 0 &&
           (kind.f_type == TMPFS_MAGIC || kind.f_type == RAMFS_MAGIC);
}

// A directory can be missing because its disk is not mounted, so every trace of the quorum counts:
// each node's record and metadata log, and the cluster's own record.
bool have_controllers_served(const ClusterFolder& folder, const document::Document& wanted,
                             const std::vector<NodeIdentity>& present) {
    const bool migrates = document::has_zookeeper(wanted);
    const auto record = read_record(folder);
    std::vector<coordinator::QuorumWitness> witnesses{{.name = "the cluster",
                                                       .has_served = record && record->born,
                                                       .uses_only_zookeeper = migrates}};
    for (const auto role : {Role::controller, Role::kafka}) {
        for (const int id : ids_of(wanted, role)) {
            const NodeIdentity node{.role = role, .id = id, .name = node_name(role, id)};
            const auto stored = std::ranges::find(present, node.name, &NodeIdentity::name);
            const auto log = metadata_log_of(folder, wanted, node);
            const bool has_log =
                record && is_present(log) && !kafka::is_metadata_log_empty(log).value_or(false);
            const auto started =
                read_file(folder.node(node.name).config() / file_name::kServerProperties);
            witnesses.push_back(
                {.name = node.name,
                 .role = role,
                 .has_served = has_log || (stored != present.end() && !stored->birth),
                 .uses_only_zookeeper = started ? metadata_from(*started) == MetadataFrom::zookeeper
                                                : migrates && !has_log});
        }
    }
    return !coordinator::may_bootstrap(Role::controller, witnesses).value_or(false);
}

}  // namespace

std::filesystem::path metadata_log_of(const ClusterFolder& folder, const document::Document& wanted,
                                      const NodeIdentity& node) {
    const auto directories = storage_dirs_of(wanted.kafka, node.id);
    return folder.node(node.name).volume() / (directories.empty() ? "" : directories.front()) /
           kMetadataLog;
}

std::string node_name(Role role, int id) {
    return fmt::format("{}-{}", to_string(role), id);
}

int first_controllers(int brokers) {
    constexpr int kControllers = 3;
    return brokers < kControllers ? 1 : kControllers;
}

int combined_brokers(const document::Document& wanted, const std::vector<NodeIdentity>& present) {
    if (!brokers_vote(wanted)) {
        return 0;
    }
    int count = 0;
    for (const auto& node : present) {
        for (const auto& controller : node.quorum.controllers) {
            if (!document::is_controller_id(controller.id)) {
                count = std::max(count, controller.id + 1);
            }
        }
    }
    return count > 0 || is_splitting(wanted) ? count : first_controllers(wanted.kafka.replicas);
}

// As it was begun; more brokers are no more controllers.
Result<QuorumLayout> quorum_layout(const ClusterFolder& folder, const document::Document& wanted,
                                   const std::vector<NodeIdentity>& present) {
    if (document::has_zookeeper(wanted) && wanted.controllers.replicas == 0) {
        return QuorumLayout{};
    }
    QuorumLayout layout{
        .controllers = combined_brokers(wanted, present),
        .are_born = is_splitting(wanted) || have_controllers_served(folder, wanted, present)};
    for (const auto& node : present) {
        if (node.quorum.is_used()) {
            layout.cluster_id = node.quorum.cluster_id;
        }
        layout.are_born = layout.are_born || (node.role == Role::controller && !node.birth);
    }
    if (layout.cluster_id.empty() && document::has_zookeeper(wanted)) {
        TRY(layout.cluster_id, keep_cluster_id(folder));  // controllers take ZooKeeper's
    } else if (layout.cluster_id.empty()) {
        layout.cluster_id = kafka::Uuid::random().text();
    }
    return layout;
}

std::vector<NodeIdentity> lay_out_nodes(const document::Document& document,
                                        const LayoutInput& input) {
    std::vector<ZooKeeperPeer> peers;
    for (int id = 1; id <= document.zookeeper.replicas; ++id) {
        peers.push_back({id, node_address(input.block, Role::zookeeper, id)});
    }
    const auto members = [&](Role role, int count) {
        std::vector<KafkaQuorum::Member> all;
        for (const int id : ids_of(document, role)) {
            if (std::ssize(all) < count) {
                all.push_back({id, node_address(input.block, role, id)});
            }
        }
        return all;
    };
    const int own_nodes = document.controllers.replicas;
    KafkaQuorum quorum;
    if (!has_zookeeper(document) || own_nodes > 0) {
        quorum = {.cluster_id = input.quorum.cluster_id,
                  .controllers = members(Role::controller, own_nodes),
                  .brokers = members(Role::kafka, document.kafka.replicas)};
    }
    if (brokers_vote(document)) {
        const auto combined = members(Role::kafka, input.quorum.controllers);
        quorum.controllers.insert(quorum.controllers.end(), combined.begin(), combined.end());
    }
    std::vector<NodeIdentity> nodes;
    const auto add = [&](Role role, int id, const std::filesystem::path& java) {
        NodeIdentity node;
        node.cluster = document.name;
        node.role = role;
        node.id = id;
        node.name = node_name(role, id);
        node.address = node_address(input.block, role, id);
        node.kafka_home = input.kafka_home;
        node.java_home = java;
        node.zookeepers = peers;
        node.quorum = runs_kafka(role) ? quorum : KafkaQuorum{};
        node.birth = role == Role::controller ? !input.quorum.are_born
                                              : input.birth && !input.quorum.are_born;
        node.archive_dir = input.archives;
        node.secrets_dir = input.secrets / node.name;
        nodes.push_back(std::move(node));
    };
    for (int id = 1; id <= document.zookeeper.replicas; ++id) {
        add(Role::zookeeper, id, input.zookeeper_java);
    }
    for (int i = 0; i < own_nodes; ++i) {
        add(Role::controller, kRoles[Role::controller].first_id + i, input.controller_java);
    }
    for (const int id : ids_of(document, Role::kafka)) {
        add(Role::kafka, id, input.kafka_java);
    }
    return nodes;
}

bool outlives_logins(const std::filesystem::path& runtime,
                     const std::filesystem::path& lingering_users) {
    if (!runtime.string().starts_with("/run/user/")) {
        return true;
    }
    const auto* const user = ::getpwuid(::getuid());
    return user != nullptr && is_present(lingering_users / user->pw_name);
}

std::string secrets_leaf(const std::string& cluster, int block) {
    return fmt::format("{}-{}", cluster, block);
}

Result<std::filesystem::path> secrets_folder(const std::string& cluster, int block) {
    const auto leaf = secrets_leaf(cluster, block);
    const char* runtime = std::getenv("XDG_RUNTIME_DIR");
    // Brokers are told of it as ${dir:FOLDER:agent.jaas}.
    if (runtime != nullptr && *runtime == '/' &&
        std::string_view(runtime).find_first_of(":}") == std::string_view::npos &&
        is_private_memory(runtime) && outlives_logins(runtime)) {
        return std::filesystem::path(runtime) / "ballast" / leaf;
    }
    const std::filesystem::path shared = fmt::format("/dev/shm/ballast-{}", ::getuid());
    if (::mkdir(shared.c_str(), 0700) != 0 && errno != EEXIST) {
        return std::unexpected(system_error("cannot create " + shared.string(), errno));
    }
    if (!is_private_memory(shared)) {
        return fail(ErrorKind::io,
                    shared.string() +
                        " is not an in-memory directory with mode 0700 that you own: remove it, or "
                        "set XDG_RUNTIME_DIR to a tmpfs directory");
    }
    return shared / leaf;
}

}  // namespace ballast
