// A controller of a migration that is taken back. It must never start again: it would take over
// from ZooKeeper with metadata of the past.
#pragma once

#include <filesystem>

#include "common/base/files.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/kafka/partition_epochs.hpp"

namespace ballast::agent {

// Marks its volume, durably; then reads the newest snapshot and what follows in its first log
// directory. Can be repeated. Errors: io, invalid.
Result<kafka::EpochsByTopic> retire_controller(const NodeFolder& folders,
                                               const std::filesystem::path& log_dir,
                                               FileCalls& calls = system_files());

// Errors: refused (CONTROLLER_RETIRED).
Result<void> check_not_retired(const NodeFolder& folders);

}  // namespace ballast::agent
