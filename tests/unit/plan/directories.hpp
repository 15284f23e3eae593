// What a broker tells of its directories.
#pragma once

#include <string>
#include <vector>

#include "common/kafka/describe_log_dirs.hpp"

namespace ballast::coordinator::test {

constexpr std::int64_t kVolume = 1'000'000;

// Directories with the sizes of their partitions, numbered from 0 on through all of them.
inline kafka::LogDirs directories_with(const std::vector<std::vector<std::int64_t>>& directories,
                                       std::int64_t free = kVolume) {
    kafka::LogDirs all;
    std::int32_t number = 0;
    for (const auto& sizes : directories) {
        kafka::LogDir disk{.path = "/disk" + std::to_string(all.directories.size()),
                           .topics = {{.name = "t", .partitions = {}}},
                           .total_bytes = kVolume,
                           .usable_bytes = free};
        for (const auto bytes : sizes) {
            disk.topics.front().partitions.push_back({.index = number++, .bytes = bytes});
        }
        all.directories.push_back(std::move(disk));
    }
    return all;
}

}  // namespace ballast::coordinator::test
