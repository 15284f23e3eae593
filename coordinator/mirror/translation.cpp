#include "coordinator/mirror/translation.hpp"

#include <algorithm>

namespace ballast::mirror {
namespace {

struct ScanOutcome {
    std::optional<std::int64_t> found;
    bool is_complete = true;
};

template <class Matches>
Result<ScanOutcome> find_record(const PartitionLog& log, std::int64_t from, std::int64_t most,
                                Matches matches) {
    ScanOutcome outcome;
    TRY_VOID(log.scan(from, [&](const LogRecord& record) {
        if (matches(record)) {
            outcome.found = record.offset;
        }
        outcome.is_complete = most-- > 0;
        return !outcome.found && outcome.is_complete;
    }));
    return outcome;
}

// MirrorMaker keeps the order and only ever goes back, so all later records follow any copy. The
// first match is therefore safe, unless that copy is gone and a later, equal record has matched.
Result<std::optional<std::int64_t>> find_copy(const CopiedPartition& partition,
                                              const LogRecord& original, std::int64_t floor) {
    const auto& target = partition.target;
    auto from = std::max(floor, target.start);
    if (original.timestamp >= 0) {
        TRY(const auto at_time, target.find_time(original.timestamp));
        if (at_time < 0) {
            return std::nullopt;
        }
        from = std::max(from, at_time);
    }
    TRY(const auto copy,
        find_record(target, from, partition.most_records,
                    [&](const LogRecord& record) { return is_copy_of(record, original); }));
    if (!copy.found || (!partition.is_compacted && floor >= target.start)) {
        return copy.found;
    }
    TRY(const auto twin, find_record(partition.source, original.offset + 1, partition.most_records,
                                     [&](const LogRecord& later) {
                                         return is_copy_of(later, original) ||
                                                is_copy_of(original, later);
                                     }));
    return twin.found || !twin.is_complete ? std::nullopt : copy.found;
}

}  // namespace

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

Result<Position> translate(const CopiedPartition& partition, std::int64_t committed,
                           Position earlier) {
    const auto& source = partition.source;
    if (earlier.source > committed || earlier.target > partition.target.end) {
        earlier = {};
    }
    if (earlier.is_exact && earlier.source == committed && committed < source.end) {
        return earlier;
    }
    const Position safe{.source = committed, .target = earlier.target};
    if (committed < source.start && partition.target.end > 0) {
        // The target may still have the unread records that the source has deleted.
        return safe;
    }
    TRY(auto next, first_record(source, committed));
    const auto last_copied = partition.last_copied.value_or(-1);
    if (!next) {
        TRY(const auto uncopied, first_record(source, last_copied + 1));
        return Position{committed, partition.target.end, !uncopied};
    }
    const bool is_copied = next->offset <= last_copied;
    if (!is_copied) {
        TRY(next, first_record(source, last_copied));
        if (!next || next->offset != last_copied || last_copied < earlier.source) {
            return safe;
        }
    }
    TRY(const auto copy, find_copy(partition, *next, earlier.target));
    return copy ? Position{committed, *copy, is_copied} : safe;
}

}  // namespace ballast::mirror
