// What a broker has on its disks, by its own word.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "common/kafka/describe_log_dirs.hpp"

namespace ballast::coordinator {

struct DiskUse {
    // Bytes of each partition, by topic and number; -1: it has none of it.
    std::unordered_map<std::string, std::vector<std::int64_t>> partitions;
    std::int64_t bytes = 0;                   // of all
    std::optional<std::int64_t> total_bytes;  // of its disks; empty: the broker does not tell
    std::optional<std::int64_t> free_bytes;
    kafka::LogDirs directories = {};  // as it has told them
    // The bytes per second that clients write and read there, by topic. Empty: not measured.
    std::optional<std::unordered_map<std::string, double>> traffic = {};
};

}  // namespace ballast::coordinator
