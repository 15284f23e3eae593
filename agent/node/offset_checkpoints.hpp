// The files in which Kafka keeps one offset for each partition of a log directory. All calls block.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "common/base/files.hpp"

namespace ballast::agent {

inline constexpr const char* kCleanerCheckpoint = "cleaner-offset-checkpoint";
inline constexpr const char* kReplicationCheckpoint = "replication-offset-checkpoint";

// `partition` is a name such as "orders-3". Returns 0 if the file has no offset for it.
std::int64_t checkpointed_offset(const std::filesystem::path& file, const std::string& partition);

// Removes the partition from these files, and first keeps each original in the directory `kept`.
// It can be repeated after a crash. No JVM may run. Errors: io.
Result<void> remove_from_checkpoints(const std::filesystem::path& log_dir,
                                     const std::string& partition,
                                     const std::filesystem::path& kept, FileCalls& calls);

}  // namespace ballast::agent
