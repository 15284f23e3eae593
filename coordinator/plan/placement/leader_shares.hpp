// How a group of partitions loads the brokers that lead them, and a search for a more even choice
// of leaders. Pure.
#pragma once

#include "coordinator/plan/placement/working_assignment.hpp"

namespace ballast::coordinator {

class LeaderShares {
  public:
    // `loads` has one entry for each partition of the cluster. If it is empty, each counts as 1.
    LeaderShares(const ReassignmentInput& input, WorkingAssignment& now,
                 std::span<const std::uint32_t> partitions, std::span<const double> loads);

    // These are relative to an even share, which is 1.
    double share(BrokerIndex broker) const { return shares_[broker]; }
    double weight(std::uint32_t partition) const {
        return (loads_.empty() ? 1 : loads_[partition]) / even_;
    }
    // The sum of all brokers' deviations beyond this tolerance.
    double excess(double tolerance) const;
    // The brokers that take replicas, with the least loaded first.
    std::vector<BrokerIndex> by_share() const;

    // Changes leaders until all brokers are within the tolerance, or nothing helps.
    void even_out(double tolerance);
    // `from` led the partition until now, and `to` is one of its replicas.
    void pass(std::uint32_t partition, BrokerIndex from, BrokerIndex to);

  private:
    struct Hop {
        std::uint32_t partition = 0;
        BrokerIndex from = kNobody;
        double gain = 0;  // of the path so far, without its last broker
    };
    const ReassignmentInput& in_;
    WorkingAssignment& now_;
    std::span<const double> loads_;
    double even_ = 1;
    std::vector<double> shares_;
    std::vector<std::vector<std::uint32_t>> led_;  // by broker; only movable partitions
    std::int64_t budget_ = 20'000'000;  // This bounds the search to a fraction of a second.

    double gain(BrokerIndex broker, double change) const;
    bool pass_along_path(BrokerIndex source);
    bool swap_two(BrokerIndex source);
};

}  // namespace ballast::coordinator
