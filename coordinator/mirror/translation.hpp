// Finds the target offset at which a consumer group continues. It may repeat records, but it never
// skips one that both clusters still have. Pure.
#pragma once

#include "coordinator/mirror/partition_log.hpp"

namespace ballast::mirror {

// Every source record from `source` on has, or will have, a copy at or after `target`.
struct Position {
    std::int64_t source = 0;
    std::int64_t target = 0;
    bool is_exact = false;
    bool operator==(const Position&) const = default;
};

// These must be read in this order: `last_copied`, the target's end, the source's end.
struct CopiedPartition {
    std::optional<std::int64_t> last_copied;  // MirrorMaker has stored this source offset.
    PartitionLog target;
    PartitionLog source;
    bool is_compacted = false;  // This is about the target.
    // Returns a target offset that is a safe position for this source offset.
    std::function<std::int64_t(std::int64_t)> floor_of = [](std::int64_t) { return 0; };
};

// A translation has two steps, so that one request can look up the timestamps of many partitions.
struct Translation {
    Position position;                     // It is safe, and final if there is no record.
    std::optional<LogRecord> record = {};  // The copy of this record would be a later position.
    std::int64_t floor = 0;                // It has a copy at or after this offset.
    bool is_next = false;                  // The group reads this record next.
};

// Returns the best position that needs no record. `earlier` is a result for the same partition, or
// the default.
Position safe_position(const CopiedPartition& partition, std::int64_t committed, Position earlier);

// Errors of both: those of the logs.
Result<Translation> begin_translation(const CopiedPartition& partition, std::int64_t committed,
                                      Position earlier);
// `at_time` is the target's first offset whose timestamp is not lower than the record's, or -1.
Result<Position> finish_translation(const CopiedPartition& partition, const Translation& begun,
                                    std::int64_t at_time, ScanBudget& budget);

}  // namespace ballast::mirror
