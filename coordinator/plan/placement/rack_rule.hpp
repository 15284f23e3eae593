// How a partition's replicas spread over racks, and what part of all replicas brokers carry then.
// Pure.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "coordinator/model/partition_table.hpp"

namespace ballast::coordinator {

// A broker as replicas see it.
struct BrokerSpace {
    std::uint16_t rack = 0;         // equal ones share it
    bool takes = true;              // false: all that it has goes elsewhere
    std::int64_t room = INT64_MAX;  // on its disks, for replicas that come
    // It takes none, but keeps those of the partitions that need no other change.
    bool keeps = false;
    double size = 1;  // of its disks, relative to those of the other brokers
};

class RackRule {
  public:
    explicit RackRule(std::span<const BrokerSpace> brokers);

    // Of one partition with so many replicas; 0: there are not enough brokers for them.
    std::uint8_t most_in_a_rack(std::size_t replicas) const { return most_.at(replicas); }

    // For each broker its part of everything: by its size, but where a rack cannot have as much
    // without a partition's replicas in one place. `weights[n]`: of all partitions with n replicas,
    // each counted once.
    using Weights = std::array<double, kMaxReplicas + 1>;
    std::vector<double> shares(const Weights& weights) const;

  private:
    std::span<const BrokerSpace> brokers_;
    std::vector<std::uint32_t> racks_;  // brokers that take replicas
    std::array<std::uint8_t, kMaxReplicas + 1> most_{};
};

}  // namespace ballast::coordinator
