#include "coordinator/platform/local/preflight.hpp"

#include <fmt/format.h>

#include <map>

#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/memory_maps.hpp"
#include "common/base/units.hpp"
#include "common/cluster/limits.hpp"
#include "common/cluster/ports.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/role_settings.hpp"
#include "coordinator/platform/local/path_rules.hpp"

namespace ballast {
namespace {

constexpr std::int64_t kMebibyte = 1LL << 20;
constexpr std::int64_t kDiskPerNode = 1LL << 30;
// Below it a broker with a few hundred partitions runs out of files; far below it cannot start.
constexpr std::uint64_t kOpenFilesWanted = 65536;
constexpr std::uint64_t kOpenFilesNeeded = 4096;

std::string mebibytes(std::int64_t bytes) {
    return fmt::format("{} MiB", bytes / kMebibyte);
}

void judge_memory(const MachineFacts& facts, const Demand& demand, std::vector<Finding>& findings) {
    if (!facts.memory_known) {
        findings.push_back(
            {false, "memory: cannot read /proc/meminfo, so available memory was not checked"});
        return;
    }
    if (demand.memory <= facts.available_memory) {
        return;
    }
    if (demand.adds_nodes) {
        findings.push_back(
            {true,
             fmt::format("the new nodes need about {} of memory, but only {} is available, "
                         "so the kernel could kill running nodes; add fewer nodes, stop other "
                         "programs, or apply a smaller jvm.heap first",
                         mebibytes(demand.memory), mebibytes(facts.available_memory))});
    } else {
        findings.push_back(
            {!demand.ran_before,
             fmt::format("memory: {} nodes need about {} (1.5 times their heap sizes), but only {} "
                         "is available: stop other programs, start fewer nodes (--brokers, "
                         "--zookeepers), or set smaller heaps (kafka.jvm.heap, zookeeper.jvm.heap)",
                         demand.nodes, mebibytes(demand.memory),
                         mebibytes(facts.available_memory))});
    }
}

void judge_open_files(const MachineFacts& facts, std::vector<Finding>& findings) {
    if (facts.open_files_limit >= kOpenFilesWanted) {
        return;
    }
    const bool fatal = facts.open_files_limit < kOpenFilesNeeded;
    findings.push_back(
        {fatal, fmt::format("open files: the hard limit is {}, {}: raise `nofile` in "
                            "/etc/security/limits.conf (or the service's LimitNOFILE=) to {}",
                            facts.open_files_limit,
                            fatal ? fmt::format("but a broker needs {}", kOpenFilesNeeded)
                                  : "which is enough for only a few thousand partitions",
                            kOpenFilesWanted)});
}

std::string words(const BusyPort& busy) {
    return fmt::format(
        "port {}:{} ({} of {}): {}{}", busy.address, busy.port, busy.use, busy.node, busy.error,
        busy.holder.empty()
            ? "; run `ss -ltnp` as root to find the process that uses it, and stop that process"
            : fmt::format(": {} is using it; stop that process", busy.holder));
}

}  // namespace

std::int64_t memory_of_node(const document::Document& document, Role role) {
    const auto settings = document::settings_of(document, role);
    return settings.memory.value_or(settings.jvm.heap.value_or(kRoles[role].default_heap) * 3 / 2);
}

std::vector<Finding> judge_disks(const std::vector<DiskFact>& disks, const Demand& demand) {
    struct Room {
        std::string folders;
        std::int64_t free = 0;
        int nodes = 0;
    };
    std::map<std::uint64_t, Room> file_systems;
    for (const auto& disk : disks) {
        auto& room = file_systems[disk.file_system];
        room.folders += (room.folders.empty() ? "" : ", ") + disk.folder.string();
        room.free = disk.free_bytes;
        room.nodes += disk.nodes;
    }
    std::vector<Finding> findings;
    for (const auto& [id, room] : file_systems) {
        if (room.free < room.nodes * kDiskPerNode) {
            findings.push_back(
                {!demand.ran_before,
                 fmt::format(
                     "disk: {} has {} free, but {} nodes should have 1 GiB each: {}", room.folders,
                     mebibytes(room.free), room.nodes,
                     demand.ran_before
                         ? "free up space; a node that has too little space to start will report it"
                         : "free up space, or choose another location with --dir or "
                           "kafka.storage.dirs")});
        }
    }
    return findings;
}

std::vector<Finding> judge_machine(const MachineFacts& facts, const Demand& demand) {
    auto findings = judge_disks(facts.disks, demand);
    judge_memory(facts, demand, findings);
    judge_open_files(facts, findings);
    for (const auto& busy : facts.busy_ports) {
        findings.push_back({true, words(busy)});
    }
    return findings;
}

std::vector<Finding> judge_memory_maps(const std::vector<SegmentCount>& counts, std::int64_t most) {
    std::vector<Finding> findings;
    for (const auto& [node, segments] : counts) {
        if (are_maps_short(maps_for_segments(segments), most)) {
            findings.push_back(
                {false, fmt::format("memory maps: {} has {} log segments, each of which needs two "
                                    "maps, and the kernel allows {} per process "
                                    "(vm.max_map_count); the broker crashes if it runs out: {}",
                                    node, segments, most, kRaiseMaps)});
        }
    }
    return findings;
}

std::vector<Finding> judge_java(const Java& java, std::string_view kafka_version) {
    const bool is_four = !kafka_version.starts_with("3.");
    const int oldest = is_four ? kOldestJavaOfKafka4 : kOldestJava;
    const int newest = is_four ? kNewestProvenJavaOfKafka4 : kNewestProvenJava;
    const auto found = fmt::format("Java: {} ({}) is ", java.home.string(), java.source);
    if (java.version == 0) {
        return {{true, found + "of an unknown version because `bin/java -version` failed; specify "
                               "another Java with --java-home"}};
    }
    if (java.version < oldest) {
        return {
            {true, fmt::format("{}Java {}, but Kafka requires {} or newer: install "
                               "openjdk-17-jre-headless, or specify another Java with --java-home",
                               found, java.version, oldest)}};
    }
    if (java.version > newest) {
        return {
            {false, fmt::format("{}Java {}, which is newer than the versions that Kafka {}.x is "
                                "tested with ({} to {})",
                                found, java.version, is_four ? 4 : 3, oldest, newest)}};
    }
    return {};
}

std::vector<Finding> judge_storage(const document::Document& document) {
    std::vector<Finding> findings;
    for (const auto& dir : document.kafka.storage_dirs) {
        if (document.kafka.replicas > 1 && dir.starts_with("/")) {
            findings.push_back(
                {true, fmt::format("kafka.storage.dirs: the {} brokers on this host would share "
                                   "{}: use a relative path, which gives each broker its own "
                                   "directory, or run a single broker",
                                   document.kafka.replicas, dir)});
        }
    }
    return findings;
}

std::vector<Finding> judge_new_directories(const std::vector<LogDirectory>& directories,
                                           const std::string& cluster_id) {
    std::vector<Finding> findings;
    for (const auto& directory : directories) {
        const auto refuse = [&](const std::string& reason) {
            findings.push_back(
                {true, fmt::format("kafka.storage.dirs: {} {}: specify an empty directory",
                                   printable(directory.path.string()), reason)});
        };
        if (const auto problem = path_problem(directory.path); !problem.empty()) {
            refuse("has " + problem);
        } else if (directory.holds_data() &&
                   (cluster_id.empty() || directory.cluster_id != cluster_id)) {
            refuse(directory.cluster_id
                       ? "contains the data of another Kafka cluster (meta.properties)"
                       : fmt::format("contains {}, which a broker would treat as a partition",
                                     printable(directory.partitions.front().filename().string())));
        } else if (!directory.foreign.empty()) {
            refuse(fmt::format("contains {}, which prevents Kafka from starting",
                               printable(directory.foreign.front().filename().string())));
        }
    }
    return findings;
}

std::vector<Finding> judge_present_folder(const std::filesystem::path& folder) {
    const auto problem = path_problem(folder);
    if (problem.empty()) {
        return {};
    }
    const auto parts = as_broker_reads(folder, folder);
    return {
        {false, fmt::format("{} has {}. The existing cluster continues to use this path{}, but a "
                            "new cluster could not be created there",
                            printable(folder.string()), problem,
                            parts.size() < 2 ? ""
                                             : fmt::format(" (it also stores data in {})",
                                                           printable(parts.front().string())))}};
}

std::vector<Finding> judge_kafka_home(const std::filesystem::path& home) {
    if (!home.native().contains(':')) {
        return {};
    }
    return {{true,
             fmt::format("Kafka: {} has a ':' in its path, which is not allowed in a Java class "
                         "path: move Kafka to another directory, or specify one with --kafka-home",
                         printable(home.string()))}};
}

std::vector<Finding> judge_coordinator(const std::vector<BusyPort>& busy) {
    return to_vector(busy, [](const BusyPort& port) {
        return Finding{false, words(port) +
                                  ". Until then, the cluster runs without health "
                                  "checks, rolling restarts and the dashboard"};
    });
}

std::vector<ListenPort> ports_of(const NodeIdentity& node) {
    const auto of_jvm = jvm_ports(node);
    std::vector<ListenPort> all(of_jvm.begin(), of_jvm.end());
    all.insert(all.end(), ports::kOfAgent.begin(), ports::kOfAgent.end());
    return all;
}

}  // namespace ballast
