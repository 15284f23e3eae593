// What an archive takes away from its machine: a node that the cluster has no more, a coordinator
// that another machine has from now on.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/platform/hosts/machine_files.hpp"
#include "coordinator/platform/local/processes.hpp"

namespace ballast {

// Changes nothing. Errors: refused (a broker that is not in `cluster` still has partitions), io.
Result<void> check_former_brokers(const std::filesystem::path& home, const ClusterNodes& cluster,
                                  const document::Document& document);

// Ends those nodes of the machine's folder that are not in `cluster`, removes their keys, and names
// them; their records stay where they are. Errors: refused (a broker has partitions again), io,
// timed_out.
Result<std::vector<std::string>> end_former_nodes(const std::filesystem::path& home,
                                                  const ClusterNodes& cluster,
                                                  const document::Document& document,
                                                  Processes& processes);

// Also removes what would let it command nodes. Errors: io, timed_out.
Result<void> end_former_coordinator(const std::filesystem::path& home, const MachineRecord& record,
                                    Processes& processes);

}  // namespace ballast
