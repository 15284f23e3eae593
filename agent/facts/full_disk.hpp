// What a node remembers of a full disk over restarts of its agent: files without content in
// VOLUME/state, since a full disk takes no more.
#pragma once

#include <filesystem>

#include "agent/recovery/start_facts.hpp"
#include "common/base/files.hpp"

namespace ballast::agent {

FullDisk full_disk(const std::filesystem::path& volume);

// The JVM may start on it once. Durable when it returns. Errors: io.
Result<void> try_full_disk(const std::filesystem::path& volume, FileCalls& calls = system_files());

// That JVM ended for want of room; nothing where there was no try. Errors: io.
Result<void> end_full_disk_try(const std::filesystem::path& volume,
                               FileCalls& calls = system_files());

// There is room again: the next full disk has a try of its own. Errors: io.
Result<void> forget_full_disk(const std::filesystem::path& volume,
                              FileCalls& calls = system_files());

}  // namespace ballast::agent
