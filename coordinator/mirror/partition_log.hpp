// The records of one partition, and the scans that compare a copy with its original. Pure.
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
    std::size_t key = 0;          // This is a digest too.
    std::int64_t bytes = 0;
    bool is_tombstone = false;
};
using RecordVisitor = std::function<bool(const LogRecord&)>;

struct PartitionLog {
    std::int64_t start = 0;
    std::int64_t end = 0;  // This is the last stable offset.
    // Visits the committed records from an offset to `end`, until the visitor returns false.
    std::function<Result<void>(std::int64_t, const RecordVisitor&)> scan;
};

// Bounds the uncompressed bytes that a series of scans reads.
struct ScanBudget {
    std::int64_t shared = 0;
    std::int64_t each = 1 << 20;  // A scan draws on the shared bytes only beyond these.

    // Returns false if the budget has ended the scan. Errors: those of the log.
    Result<bool> scan(const PartitionLog& log, std::int64_t from, const RecordVisitor& visit);
};

// Errors: those of the log.
Result<std::optional<LogRecord>> first_record(const PartitionLog& log, std::int64_t from);
bool is_copy_of(const LogRecord& copy, const LogRecord& original);

struct KeyComparison {
    std::int64_t source_from = 0;
    std::int64_t target_from = 0;
    // A consumer that has read a key's value needs its tombstone. For a reader of the whole log, a
    // missing key is as good.
    bool is_whole_log = true;
    // Retention may already have deleted a record with an earlier timestamp from the target.
    std::int64_t expired_before = INT64_MIN;
    // The source's retention may have deleted a key that the target still has, if its timestamp is
    // earlier than this.
    std::int64_t extra_keys_before = INT64_MIN;
};
enum class KeyVerdict : std::uint8_t { equal, different, too_large };

// Compares the last record of every key. Errors: those of the logs.
Result<KeyVerdict> compare_keys(const PartitionLog& source, const PartitionLog& target,
                                const KeyComparison& comparison, ScanBudget& budget);

}  // namespace ballast::mirror
