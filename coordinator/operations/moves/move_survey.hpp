// How far each partition of an operation that moves replicas is, by Kafka's word. Pure.
//
// Replicas that a reassignment is removing do not count towards the min ISR. A partition therefore
// moves in two reassignments: the first adds the new replicas, and the second removes the old ones.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/moves/moves.hpp"

namespace ballast::coordinator {

enum class MovePlace : std::uint8_t {
    waits,  // where it was
    moves,
    doubled,   // It has its old and its new replicas, and the second reassignment is due.
    outbound,  // the operation is cancelled, and Kafka still runs its reassignment
    there,
    gone,       // with its topic
    elsewhere,  // somebody else moves or moved it: that is respected
};

// Replicas that brokers have to copy.
std::int64_t copies_made(const std::vector<std::int32_t>& from,
                         const std::vector<std::int32_t>& to);

// The replication factors of the topics whose partitions have both sets of replicas on their way.
std::map<std::string, std::int32_t> planned_factors(const Moves& moves);

class MoveSurvey {
  public:
    using Ids = std::vector<std::int32_t>;  // of brokers

    // Both outlive it.
    MoveSurvey(const Moves& moves, const ClusterView& view);

    // A drained broker does not come first. The end of its drain brings the planned order.
    Ids target(const PartitionMove& move) const;
    // The list of the first reassignment of a move that waits. It is the target if one is enough.
    Ids first_target(std::size_t move) const;
    // Those of these brokers that are not in the ISR of the move's partition.
    Ids out_of_sync(std::size_t move, Ids brokers) const;
    MovePlace place(std::size_t move) const { return places_[move]; }
    const std::vector<MovePlace>& places() const { return places_; }
    // Of the replicas that come, who has them not yet. For a doubled one, all that are behind.
    const Ids& takers(std::size_t move) const { return takers_[move]; }
    std::optional<std::int32_t> leader(std::size_t move) const { return leaders_[move]; }
    // Its place in the table; empty: it is gone with its topic.
    std::optional<std::size_t> in_table(std::size_t move) const { return in_table_[move]; }
    // Whether it has the old and the new replicas, and no reassignment removes any.
    bool keeps_both_sets(std::size_t move) const;
    std::size_t count(MovePlace place) const;
    // Places in the table of those that are there and are led by another than the preferred one.
    const std::vector<std::size_t>& led_by_others() const { return led_by_others_; }

  private:
    const Moves& moves_;
    const PartitionTable& table_;
    const std::set<std::int32_t>& drained_;
    std::vector<MovePlace> places_;
    std::vector<Ids> takers_;
    std::vector<std::optional<std::int32_t>> leaders_;
    std::vector<std::optional<std::size_t>> in_table_;
    std::vector<std::size_t> led_by_others_;

    void look(const PartitionMove& move, const TopicEntry* topic);
    MovePlace place_of(const PartitionView& partition, const Ids& all, const Ids& stay,
                       const PartitionMove& move) const;
};

}  // namespace ballast::coordinator
