// The heap of a broker on a host when nothing sets one. It is chosen at the broker's first start
// and stored beside its configuration files, so it does not follow a later default.
#pragma once

#include <cstdint>
#include <filesystem>

#include "agent/config/node_paths.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// In bytes. Each is 0 if it is not known or there is none.
struct HostMemory {
    std::int64_t total = 0;
    std::int64_t available = 0;
    std::int64_t limit = 0;  // of the control group
};
// `root` is "/" outside tests.
HostMemory read_host_memory(const std::filesystem::path& root = "/");

// Returns the stored heap, or the one that a broker gets that has never started here. It is 0 for
// all other nodes, whose heap follows only the memory limit.
std::int64_t default_heap(const document::Document& document, const NodeIdentity& identity,
                          const NodePaths& paths, const HostMemory& memory);

// Stores the heap of a first start. This must precede the configuration files, because they show
// that the broker has started before. Errors: io.
Result<void> keep_default_heap(const NodePaths& paths, std::int64_t heap);

}  // namespace ballast::agent
