// Replicas that an operation moves from broker to broker or from disk to disk, as its journal has
// them.
#pragma once

#include <json/forwards.h>

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/plan/placement/partition_move.hpp"

namespace ballast::coordinator {

struct RebalanceOptions;

using MoveList = std::shared_ptr<const std::vector<PartitionMove>>;

struct Moves {
    MoveList all;            // null: it moves none
    std::int64_t limit = 0;  // bytes a second of each broker; 0: as many as clients do not feel
    bool back = false;       // it was cancelled: all return
    // The ledger: where a limit of ours may stand in Kafka. It is written before that is set.
    std::vector<std::int32_t> limited_brokers;
    bool limited_topics = false;
    // Between the directories of brokers; `all` is empty then. Null: between brokers.
    std::shared_ptr<const std::vector<DiskMove>> on_disks = {};
    // A journal entry holds a limited number of moves, so a large rebalance runs in rounds.
    int round = 1;
    std::size_t later = 0;  // These partitions are left for later rounds.
    // The next round is planned from this. It is null after a restart if it had a given plan, for
    // which the journal has no room.
    std::shared_ptr<const RebalanceOptions> request = {};

    std::size_t count() const { return on_disks ? on_disks->size() : all->size(); }
    // That are copied, as it was planned.
    std::int64_t bytes() const;

    bool operator==(const Moves&) const = default;
};

using LinesByTopic = std::map<std::string, std::vector<std::string>>;
LinesByTopic moves_by_topic(const std::vector<PartitionMove>& moves);
// Errors: invalid.
Result<std::vector<PartitionMove>> read_moves_by_topic(const LinesByTopic& topics);

Json::Value to_json_value(const Moves& moves);
// Errors: invalid.
Result<Moves> read_moves(const Json::Value& value);

// The member "throttle" of a request, as Moves::limit. Errors: invalid.
Result<std::int64_t> read_move_limit(const Json::Value& limit);

}  // namespace ballast::coordinator
