// What runs on a machine for its cluster: a ballast-init for each node, and one for the
// coordinator.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "coordinator/platform/hosts/machine_files.hpp"

namespace ballast {

struct MachinePrograms {
    std::filesystem::path programs;  // has ballast-init, ballast-agent and ballast-coordinator
    std::filesystem::path kafka_home;
    std::filesystem::path java_home;
    std::filesystem::path archives;  // class-data archives; empty: none
};

struct MachineService {
    std::string name;                  // "kafka-0", "coordinator"
    std::filesystem::path folder;      // of the node
    std::vector<std::string> prepare;  // a command that goes before each start; empty: none
    std::filesystem::path program;     // that ballast-init keeps
};

// `home`: the cluster's folder on the machine. `secrets`: a folder in memory; those of each node
// are below it. ZooKeeper's first, the coordinator last.
std::vector<MachineService> services_of(const MachineRecord& record,
                                        const std::filesystem::path& home,
                                        const std::filesystem::path& secrets,
                                        const MachinePrograms& programs);

}  // namespace ballast
