// Keeps the replicas of each large topic spread over the brokers. Even totals alone can leave one
// topic on a few brokers. Pure.
#pragma once

#include <functional>
#include "coordinator/plan/placement/working_assignment.hpp"

namespace ballast::coordinator {

// Lower bounds for the bytes that must arrive at and leave each broker.
struct ForcedBytes {
    std::vector<double> in;
    std::vector<double> out;
};

using MoveReplica = std::function<void(std::uint32_t partition, BrokerIndex from, BrokerIndex to)>;

class LargeTopics {
  public:
    struct Topic {
        std::vector<std::uint32_t> partitions;  // ascending by size
        Loads bytes;
        double largest = 0;  // partition

        double least(BrokerIndex broker) const;
        double most(BrokerIndex broker) const;
    };

    // Both arguments outlive this.
    LargeTopics(const ReassignmentInput& input, const WorkingAssignment& now);

    const std::vector<Topic>& topics() const { return topics_; }
    ForcedBytes forced() const;
    // False if the move would take one of the brokers out of the topic's range.
    bool allows(std::uint32_t partition, BrokerIndex from, BrokerIndex to) const;
    // Call it for every move.
    void note_move(std::uint32_t partition, BrokerIndex from, BrokerIndex to);
    // Moves replicas until each broker's share of each topic is in range, as far as possible.
    void spread(const MoveReplica& move) const;

  private:
    const ReassignmentInput& in_;
    const WorkingAssignment& now_;
    std::vector<Topic> topics_;
    std::vector<std::uint8_t> topic_of_;  // by partition: its index in topics_ plus 1, or 0

    bool move_one(const Topic& topic, BrokerIndex broker, const MoveReplica& move) const;
};

}  // namespace ballast::coordinator
