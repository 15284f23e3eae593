// What each broker could give away, found by size: a million partitions have no time for more than
// a look at a few replicas for each move. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "coordinator/model/partition_table.hpp"

namespace ballast::coordinator {

class ReplicaStock {
  public:
    struct Replica {
        BrokerIndex broker = 0;
        std::uint32_t partition = 0;  // place in the table
    };
    // `weights` by partition; outlives this.
    ReplicaStock(std::span<const Replica> replicas, std::size_t brokers,
                 std::span<const std::int64_t> weights);

    // One of `broker` that weighs about `wish` and no more than `most`, and that `fits`; it is
    // taken out. Empty: none of those that were looked at.
    std::optional<std::uint32_t> take(BrokerIndex broker, std::int64_t wish, std::int64_t most,
                                      const std::function<bool(std::uint32_t)>& fits);

  private:
    std::span<const std::int64_t> weights_;
    std::vector<std::uint32_t> first_;  // of each broker's sizes, in partitions_
    std::vector<std::uint32_t> end_;    // likewise: what is taken leaves at the end
    std::vector<std::uint32_t> partitions_;

    std::optional<std::uint32_t> take_of_size(std::size_t slot, std::int64_t most,
                                              const std::function<bool(std::uint32_t)>& fits);
};

}  // namespace ballast::coordinator
