#include "coordinator/platform/hosts/machine_services.hpp"

namespace ballast {

std::vector<MachineService> services_of(const MachineRecord& record,
                                        const std::filesystem::path& home,
                                        const std::filesystem::path& secrets,
                                        const MachinePrograms& programs) {
    const auto agent = programs.programs / "ballast-agent";
    std::vector<MachineService> services;
    for (const auto& node : record.nodes) {
        const auto folder = home / "nodes" / node;
        std::vector<std::string> join{agent,           "join",
                                      "--node",        node,
                                      "--node-dir",    folder,
                                      "--nodes",       home / file_name::kNodes,
                                      "--document",    home / file_name::kDocument,
                                      "--pki",         home / "keys" / node,
                                      "--secrets-dir", secrets / node,
                                      "--kafka-home",  programs.kafka_home,
                                      "--java-home",   programs.java_home};
        if (!programs.archives.empty()) {
            join.insert(join.end(), {"--archive-dir", programs.archives});
        }
        services.push_back(
            {.name = node, .folder = folder, .prepare = std::move(join), .program = agent});
    }
    if (record.coordinator) {
        services.push_back({.name = "coordinator",
                            .folder = home / "coordinator",
                            .prepare = {},
                            .program = programs.programs / "ballast-coordinator"});
    }
    return services;
}

}  // namespace ballast
