#include "agent/config/default_heap.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <system_error>

#include "agent/config/memory_limit.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/file_name.hpp"
#include "common/cluster/heap_for_memory.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {
namespace {

constexpr const char* kDefaultHeapFile = "default-heap";

std::int64_t meminfo_bytes(std::string_view text, std::string_view key) {
    for (const auto line : split(text, '\n')) {
        if (line.starts_with(key)) {
            const auto value = trim(line.substr(key.size()));
            return parse_integer(value.substr(0, value.find(' '))).value_or(0) * 1024;
        }
    }
    return 0;
}

// A file that cannot be examined counts as present.
bool is_config_present(const NodePaths& paths, const char* name) {
    std::error_code error;
    return std::filesystem::exists(paths.config / name, error) || error;
}

std::int64_t stored_heap(const NodePaths& paths) {
    const auto text = read_file(paths.config / kDefaultHeapFile, 64).value_or("");
    const auto heap = parse_integer(trim(text)).value_or(0);
    return heap >= kMebi ? heap : 0;
}

// Steps of 256 MiB give the same heap to hosts whose kernels report slightly different totals.
std::int64_t heap_within(std::int64_t bytes) {
    constexpr std::int64_t kStep = 256 * kMebi;
    return std::clamp<std::int64_t>(bytes / kStep * kStep, kRoles[Role::kafka].default_heap,
                                    6 * kGibi);
}

// The page cache needs most of a host. A cluster on one host often shares it with a desktop.
std::int64_t choose_heap(const HostMemory& memory, bool is_local, int brokers) {
    if (memory.limit > 0) {
        return brokers > 1
                   ? heap_for_memory(Role::kafka, std::min(memory.limit, memory.total) / brokers)
                   : 0;
    }
    return heap_within(std::min(memory.total / (is_local ? 8 : 4), memory.available / 2) / brokers);
}

}  // namespace

HostMemory read_host_memory(const std::filesystem::path& root) {
    const auto text = read_file(root / "proc/meminfo").value_or("");
    return {.total = meminfo_bytes(text, "MemTotal:"),
            .available = meminfo_bytes(text, "MemAvailable:"),
            .limit = memory_limit(root)};
}

std::int64_t default_heap(const document::Document& document, const NodeIdentity& identity,
                          const NodePaths& paths, const HostMemory& memory) {
    if (identity.role != Role::kafka || identity.deployment == Deployment::kubernetes) {
        return 0;
    }
    const bool is_local = identity.deployment == Deployment::local;
    const int brokers = is_local ? std::max(1, broker_count(document.kafka)) : 1;
    if (const auto stored = stored_heap(paths); stored > 0) {
        // The host may have lost memory, or gained brokers.
        const auto most = memory.total / 2 / brokers;
        return most > 0 && stored > most ? std::min(stored, heap_within(most)) : stored;
    }
    const bool had_no_choice = is_config_present(paths, file_name::kServerProperties) &&
                               !is_config_present(paths, kDefaultHeapFile);
    return had_no_choice || memory.total == 0 ? 0 : choose_heap(memory, is_local, brokers);
}

Result<void> keep_default_heap(const NodePaths& paths, std::int64_t heap) {
    return heap == 0 || stored_heap(paths) > 0
               ? Result<void>()
               : write_file_durably(paths.config / kDefaultHeapFile, std::to_string(heap) + "\n",
                                    kPrivateFile);
}

}  // namespace ballast::agent
