// Finds the target offset at which a consumer group continues. It may repeat records, but it never
// skips one that both clusters still have. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "common/base/result.hpp"

namespace ballast::mirror {

struct LogRecord {
    std::int64_t offset = 0;
    std::int64_t timestamp = -1;  // A record without one gets a new one when it is copied.
    std::size_t digest = 0;       // It covers the key, the value and the headers.
};

struct PartitionLog {
    std::int64_t start = 0;
    std::int64_t end = 0;  // This is the last stable offset.
    // Visits the committed records from an offset to `end`, until the visitor returns false.
    std::function<Result<void>(std::int64_t, const std::function<bool(const LogRecord&)>&)> scan;
    // Returns the first offset whose timestamp is not lower, or -1.
    std::function<Result<std::int64_t>(std::int64_t)> find_time;
};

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
    bool is_compacted = false;      // This is about the target.
    std::int64_t most_records = 0;  // No scan reads more.
};

// Errors: those of the logs.
Result<std::optional<LogRecord>> first_record(const PartitionLog& log, std::int64_t from);
bool is_copy_of(const LogRecord& copy, const LogRecord& original);

// `earlier` is a result for the same partition, or the default. Errors: those of the logs.
Result<Position> translate(const CopiedPartition& partition, std::int64_t committed,
                           Position earlier);

}  // namespace ballast::mirror
