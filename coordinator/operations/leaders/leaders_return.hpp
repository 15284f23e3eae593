// The end of a broker's restart: it leads again what it should. Pure.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

enum class LeadersReturn : std::uint8_t { done, under_way, given_up };

// For brokers that have not just restarted.
void skip_warm_up(LeaderState& leaders);

// Whether each broker's canary has had a record acknowledged that it wrote after the last election.
bool have_canaries_passed(const LeaderState& leaders, const ClusterView& view);

// Orders the next of these partitions' preferred leaders back, as few at a time as clients do not
// notice; says in `step` how many are missing. Given up are those that do not come for a minute.
// No leader returns to a drained broker.
LeadersReturn return_leaders(std::vector<std::size_t> away, LeaderState& leaders,
                             std::chrono::milliseconds clients_may_wait, const Situation& now,
                             Step& step);

// The same for the brokers in hand. True when none is missing, or when they do not come.
bool leaders_are_back(Operation& operation, LeaderState& leaders,
                      std::chrono::milliseconds clients_may_wait, const Situation& now, Step& step);

struct Election {
    std::size_t place = 0;
    std::size_t leader = 0;  // its position among the replicas, before any reorder
};

void order_elections(const PartitionTable& table, const std::vector<Election>& elections,
                     const NodeView& controller, Step& step);

// Names these partitions as an election does.
std::vector<kafka::TopicPartitions> by_topic(const PartitionTable& table,
                                             const std::vector<std::size_t>& places);

}  // namespace ballast::coordinator
