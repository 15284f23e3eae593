#include "coordinator/mirror/partition_log.hpp"

#include <algorithm>
#include <unordered_map>

namespace ballast::mirror {

Result<bool> ScanBudget::scan(const PartitionLog& log, std::int64_t from,
                              const RecordVisitor& visit) {
    // It covers the memory that a visitor may keep for each record.
    constexpr std::int64_t kRecordOverhead = 100;
    auto left = each + shared;
    bool is_complete = true;
    const auto scanned = log.scan(std::max(from, log.start), [&](const LogRecord& record) {
        is_complete = left > 0;
        left -= record.bytes + kRecordOverhead;
        return is_complete && visit(record);
    });
    shared = std::clamp<std::int64_t>(left, 0, shared);
    TRY_VOID(scanned);
    return is_complete;
}

Result<std::optional<LogRecord>> first_record(const PartitionLog& log, std::int64_t from) {
    std::optional<LogRecord> first;
    TRY_VOID(log.scan(std::max(from, log.start), [&](const LogRecord& record) {
        first = record;
        return false;
    }));
    return first;
}

bool is_copy_of(const LogRecord& copy, const LogRecord& original) {
    return copy.digest == original.digest &&
           (original.timestamp < 0 || copy.timestamp == original.timestamp);
}

Result<KeyVerdict> compare_keys(const PartitionLog& source, const PartitionLog& target,
                                const KeyComparison& comparison, ScanBudget& budget) {
    struct LastRecord {
        std::size_t digest = 0;  // It is 0 if the key has no record that matters.
        std::int64_t timestamp = -1;
    };
    std::unordered_map<std::size_t, std::pair<LastRecord, LastRecord>> keys;
    const auto last_of = [&](const LogRecord& record) {
        return LastRecord{
            .digest = record.is_tombstone && comparison.is_whole_log ? 0 : record.digest | 1U,
            .timestamp = record.timestamp};
    };
    TRY(bool is_complete, budget.scan(source, comparison.source_from, [&](const LogRecord& record) {
        keys[record.key].first = last_of(record);
        return true;
    }));
    if (is_complete) {
        TRY(is_complete, budget.scan(target, comparison.target_from, [&](const LogRecord& record) {
            keys[record.key].second = last_of(record);
            return true;
        }));
    }
    if (!is_complete) {
        return KeyVerdict::too_large;
    }
    const bool is_equal = std::ranges::all_of(keys, [&](const auto& entry) {
        const auto& [original, copy] = entry.second;
        const bool is_expired =
            original.timestamp >= 0 && original.timestamp < comparison.expired_before;
        return original.digest == copy.digest ||
               (comparison.is_whole_log && copy.digest == 0 && is_expired) ||
               (original.digest == 0 &&
                (!comparison.is_whole_log || copy.timestamp < comparison.extra_keys_before));
    });
    return is_equal ? KeyVerdict::equal : KeyVerdict::different;
}

}  // namespace ballast::mirror
