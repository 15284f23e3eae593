// Whether this machine can run the nodes that are to be started: facts are measured by
// measure_machine(), judged here without I/O, and all that fails is said at once.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/cluster/ports.hpp"
#include "common/document/document.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/log_directory.hpp"

namespace ballast {

// A folder that nodes will write to.
struct DiskFact {
    std::filesystem::path folder;
    std::uint64_t file_system = 0;  // st_dev: folders of one file system share its room
    std::int64_t free_bytes = 0;
    int nodes = 0;
};

// Something else has an address and port of ours.
struct BusyPort {
    std::string node;
    std::string address;
    std::uint16_t port = 0;
    std::string use;     // "clients"
    std::string error;   // of bind(2)
    std::string holder;  // "java (process 12)"; empty where we may not see it
};

struct SegmentCount {
    std::string node;
    std::int64_t segments = 0;
};

struct MachineFacts {
    std::int64_t available_memory = 0;  // bytes: MemAvailable and the cgroups' room, the smaller
    bool memory_known = true;
    std::uint64_t open_files_limit = 0;  // the hard one: a JVM raises its soft limit to it
    std::vector<DiskFact> disks;
    std::vector<BusyPort> busy_ports;
};

// What is wanted of the machine.
struct Demand {
    std::int64_t memory = 0;  // bytes for the nodes to be started
    int nodes = 0;
    // Its agents judge the room that each node really needs; what is estimated here only warns.
    bool ran_before = false;
    // The nodes join a running cluster, so a lack of memory is fatal despite `ran_before`.
    bool adds_nodes = false;
};

struct Finding {
    bool fatal = false;
    std::string message;  // what is wrong, and what to do

    bool operator==(const Finding&) const = default;
};

// 1.5 times the heap, or `memory:` where the document sets it: 512Mi and 256Mi heaps by default.
std::int64_t memory_of_node(const document::Document& document, Role role);

std::vector<Finding> judge_machine(const MachineFacts& facts, const Demand& demand);
std::vector<Finding> judge_disks(const std::vector<DiskFact>& disks, const Demand& demand);
// Against vm.max_map_count; 0: not known.
std::vector<Finding> judge_memory_maps(const std::vector<SegmentCount>& counts, std::int64_t most);
std::vector<Finding> judge_java(const Java& java, std::string_view kafka_version);
// An absolute folder of kafka.storage.dirs has room for one broker of a machine.
std::vector<Finding> judge_storage(const document::Document& document);
// Absolute folders that the cluster did not have before. `cluster_id`: as kept, empty for a new
// one.
std::vector<Finding> judge_new_directories(const std::vector<LogDirectory>& directories,
                                           const std::string& cluster_id);
// The folder of a cluster that exists; a new one is refused there (check_new_folder).
std::vector<Finding> judge_present_folder(const std::filesystem::path& folder);
// A Java class path cannot quote what separates its parts.
std::vector<Finding> judge_kafka_home(const std::filesystem::path& home);

// What keeps the coordinator from its ports keeps no node from running.
std::vector<Finding> judge_coordinator(const std::vector<BusyPort>& busy);

// Of a node's JVM and agent.
std::vector<ListenPort> ports_of(const NodeIdentity& node);

}  // namespace ballast
