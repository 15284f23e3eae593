#include "coordinator/plan/placement/replica_stock.hpp"

#include <algorithm>
#include <bit>

namespace ballast::coordinator {
namespace {

// Four sizes from each power of two to the next.
constexpr std::size_t kSizes = 256;

std::size_t size_of(std::int64_t weight) {
    const auto value = static_cast<std::uint64_t>(weight) + 4;
    const auto power = static_cast<unsigned>(std::bit_width(value)) - 3;
    return power * 4U + (value >> power & 3U);
}

}  // namespace

ReplicaStock::ReplicaStock(std::span<const Replica> replicas, std::size_t brokers,
                           std::span<const std::int64_t> weights)
    : weights_(weights), first_(brokers * kSizes), partitions_(replicas.size()) {
    const auto slot = [&](const Replica& replica) {
        return replica.broker * kSizes + size_of(weights[replica.partition]);
    };
    for (const auto& replica : replicas) {
        ++first_[slot(replica)];
    }
    std::uint32_t next = 0;
    for (auto& first : first_) {
        first = std::exchange(next, next + first);
    }
    end_ = first_;
    for (const auto& replica : replicas) {
        partitions_[end_[slot(replica)]++] = replica.partition;
    }
}

std::optional<std::uint32_t> ReplicaStock::take_of_size(
    std::size_t slot, std::int64_t most, const std::function<bool(std::uint32_t)>& fits) {
    constexpr std::uint32_t kLookedAt = 16;
    auto& end = end_[slot];
    const auto count = end - first_[slot];
    // Replicas that did not fit gather at the end, so a sample of the others follows. A broker with
    // large disks already has many of them.
    for (std::uint32_t back = 0; back < count; back += back < kLookedAt ? 1 : count / kLookedAt) {
        const auto at = end - back;
        const auto partition = partitions_[at - 1];
        if (weights_[partition] <= most && fits(partition)) {
            std::swap(partitions_[at - 1], partitions_[end - 1]);
            --end;
            return partition;
        }
    }
    return std::nullopt;
}

std::optional<std::uint32_t> ReplicaStock::take(BrokerIndex broker, std::int64_t wish,
                                                std::int64_t most,
                                                const std::function<bool(std::uint32_t)>& fits) {
    if (most < 0) {
        return std::nullopt;
    }
    const auto slots = broker * kSizes;
    const auto largest = size_of(most);
    const auto wanted = size_of(std::clamp<std::int64_t>(wish, 0, most));
    for (auto size = wanted + 1; size > 0; --size) {
        if (const auto found = take_of_size(slots + size - 1, most, fits)) {
            return found;
        }
    }
    for (auto size = wanted + 1; size <= largest; ++size) {
        if (const auto found = take_of_size(slots + size, most, fits)) {
            return found;
        }
    }
    return std::nullopt;
}

}  // namespace ballast::coordinator
