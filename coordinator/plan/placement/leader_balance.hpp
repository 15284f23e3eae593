// Chooses preferred leaders so that client traffic, and the leaders of each large topic, are even.
// It copies a replica only where no choice of leaders is enough. Pure.
#pragma once

#include "coordinator/plan/placement/large_topics.hpp"

namespace ballast::coordinator {

class LeaderBalance {
  public:
    // All arguments outlive this.
    LeaderBalance(const ReassignmentInput& input, WorkingAssignment& now, const LargeTopics& large);

    // Raises the bounds to what a broker must receive to be able to lead its share of the traffic.
    void add_forced(ForcedBytes& forced) const;
    // Evens out the traffic, and returns whether it has moved a replica. `move` may be empty.
    bool balance_traffic(const MoveReplica& move);
    void spread_idle_topics();

    bool is_busy(std::uint32_t partition) const { return roles_[partition] == Use::busy; }
    // Its leader was chosen here, so the balance of leader counts must not change it.
    bool has_chosen(std::uint32_t partition) const { return roles_[partition] != Use::other; }

  private:
    enum class Use : std::uint8_t { other, busy, large };
    const ReassignmentInput& in_;
    WorkingAssignment& now_;
    const LargeTopics& large_;
    std::vector<std::uint32_t> busy_;
    std::vector<Use> roles_;  // by partition
};

}  // namespace ballast::coordinator
