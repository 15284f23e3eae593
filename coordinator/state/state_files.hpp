// The files of a cluster directory that hold the coordinator's state. Every file counts unless it
// is excluded by name, so a file that a later release adds is backed up without a change here.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Contents by their paths below the cluster directory.
using StateFiles = std::map<std::string, std::string>;

constexpr std::size_t kMostStateFiles = 50'000;
constexpr std::size_t kMostStateBytes = std::size_t{256} << 20U;

// Where `ballast restore` keeps the files that it replaces.
inline constexpr const char* kReplacedState = "replaced";

// Whether this relative path stays inside the cluster directory and names state. Kafka data, logs
// and run-time files are not state. Neither are the journal's files, which cannot be copied.
bool is_state_path(const std::string& path);

// Follows symbolic links. A missing directory has no files. Errors: io, refused (too large).
Result<StateFiles> read_state_files(const ClusterFolder& folder,
                                    const std::vector<std::string>& subdirectories = {""});

}  // namespace ballast
