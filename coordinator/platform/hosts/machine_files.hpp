// What one machine gets of a cluster: an archive with its nodes' keys, made where the cluster's
// authority is, and taken apart there.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/platform/hosts/machine_layout.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Contents by their paths below the cluster's folder on the machine.
using MachineFiles = std::map<std::string, std::string>;

// machine.json: whose the files are.
struct MachineRecord {
    std::string cluster;
    std::string machine;
    std::vector<std::string> nodes;
    bool coordinator = false;
};
std::string to_json_text(const MachineRecord& record);

// Errors: io (a key is missing in the cluster's folder).
Result<MachineFiles> files_of_machine(const ClusterFolder& folder, const MachineLayout& layout,
                                      const std::string& machine);
// Of who operates the cluster from elsewhere: all but the authority's key.
Result<MachineFiles> files_of_operator(const ClusterFolder& folder, const MachineLayout& layout);

// A .tar.gz, 0600, in place of one that is there. Errors: io.
Result<void> write_machine_archive(const std::filesystem::path& file, const std::string& cluster,
                                   const MachineFiles& files);
// Errors: not_found, io; invalid: no archive of this kind, or one with names that lead elsewhere.
Result<MachineFiles> read_machine_archive(const std::filesystem::path& file);

// Errors: invalid (it is missing, or no document).
Result<document::Document> document_in(const MachineFiles& files);
// Errors: invalid, likewise.
Result<ClusterNodes> cluster_in(const MachineFiles& files);
// Errors: invalid (machine.json is missing or says something else).
Result<MachineRecord> record_in(const MachineFiles& files);

}  // namespace ballast
