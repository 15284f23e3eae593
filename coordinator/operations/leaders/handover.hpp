// Moves the leadership of busy partitions away from brokers, a few at a time. A controlled shutdown
// moves all at once, and the last client then waits for all. No request names a leader, so another
// replica is put first and a preferred election follows. Pure.
#pragma once

#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/step.hpp"
#include "coordinator/plan/min_isr.hpp"
#include "coordinator/plan/stops/partition_rule.hpp"

namespace ballast::coordinator {

bool hands_over_leaders(const ClusterView& view);

// Takes the next step for the brokers whose turn it is. It returns true once every busy partition
// has had one attempt. It never blocks a restart for long: the controlled shutdown moves what is
// left.
bool hand_over_leaders(Operation& operation, LeaderState& leaders, const Situation& now,
                       Step& step);

// The busy topics of each broker that has reported them, by node name.
using BusyTopics = std::map<std::string, std::set<std::string>>;

// Takes the answers to Step::traffic_wanted.
void note_traffic(HandoverState& handover, const ClusterView& view,
                  const std::vector<std::string>& asked, const BusyTopics& busy);

bool is_idle(const HandoverState& handover, const PartitionTable& table, std::size_t place);

// Chooses the leader that Kafka would elect, but none that is drained or is being restarted.
class Successors {
  public:
    // The view outlives this. `restarting` may be null.
    Successors(const ClusterView& view, const Operation* restarting);
    // Returns its position among the replicas.
    std::optional<std::size_t> find(const PartitionView& partition) const;

  private:
    BrokerSet eligible_;
    MinIsr min_isr_;
};

// Returns the size of one step, if so many partitions move in all.
std::size_t handed_over_at_once(std::size_t partitions);

}  // namespace ballast::coordinator
