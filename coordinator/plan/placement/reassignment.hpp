// Which replicas move where, so that brokers carry equal parts and hardly a byte more moves than
// has to. Pure.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "coordinator/model/partition_table.hpp"
#include "coordinator/plan/placement/rack_rule.hpp"

namespace ballast::coordinator {

struct ReassignmentInput {
    const PartitionTable& table;
    std::span<const std::int64_t> sizes;  // of one replica of each partition, in bytes
    std::vector<BrokerSpace> brokers;     // by BrokerIndex
    double tolerance = 0.05;              // of a broker's even part, either way
    // By topic's place; empty: as for all others.
    std::vector<std::uint8_t> replicas = {};  // that its partitions shall have; 0: as they are
    std::vector<bool> stays = {};             // only what has to go leaves its broker
    // The bytes per second that clients exchange with each partition. Empty: not known.
    std::vector<double> traffic = {};
};

struct NewReplicas {
    std::uint32_t place = 0;            // of the partition in the table
    std::vector<BrokerIndex> replicas;  // the preferred leader first

    bool operator==(const NewReplicas&) const = default;
};

// Of all that brokers which take replicas carry, as parts of what would be even.
struct Spread {
    double least = 1;
    double most = 1;
};

// What a broker carries, before or after a reassignment.
struct BrokerLoad {
    std::int64_t bytes = 0;
    std::size_t leaders = 0;
    double traffic = 0;  // of the partitions that it leads, in bytes per second
};

struct Reassignment {
    std::vector<NewReplicas> moves;  // by place
    std::int64_t bytes = 0;          // that brokers fetch for it
    // No way to the same evenness, and off the brokers that take none, fetches less.
    std::int64_t bound = 0;
    Spread before;
    Spread after;
    // Partitions with a replica that should go, or come, and finds no broker: none is left that has
    // not one already, or has the room.
    std::vector<std::uint32_t> stuck;
};

Reassignment plan_reassignment(const ReassignmentInput& input);

// Sets only `before` and `after`, for moves that were planned elsewhere.
Reassignment measure_moves(const ReassignmentInput& input, const std::vector<NewReplicas>& moves);

// Moves no byte: only which of its replicas leads each partition.
Reassignment plan_leaders(const ReassignmentInput& input);

}  // namespace ballast::coordinator
