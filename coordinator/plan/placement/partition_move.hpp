// What moves: a partition's replicas between brokers, or one between the directories of its broker.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace ballast::coordinator {

// One operation moves no more; the next one goes on.
constexpr std::size_t kMostMoves = 10'000;
// Of a disk no move takes the last part: one of so many.
constexpr std::int64_t kKeptFree = 10;

struct PartitionMove {
    std::string topic;
    std::int32_t partition = 0;
    std::vector<std::int32_t> from;  // brokers, the preferred leader first
    std::vector<std::int32_t> to;
    std::int64_t bytes = 0;  // of one replica, when it was planned

    bool operator==(const PartitionMove&) const = default;
};

struct DiskMove {
    std::string topic;
    std::int32_t partition = 0;
    std::string from;  // directories
    std::string to;
    std::int64_t bytes = 0;
    std::int32_t broker = 0;

    bool operator==(const DiskMove&) const = default;
};

}  // namespace ballast::coordinator
