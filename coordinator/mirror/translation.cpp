#include "coordinator/mirror/translation.hpp"

#include <algorithm>

namespace ballast::mirror {
namespace {

// MirrorMaker keeps the order and only ever goes back, so all later records follow any copy. The
// first match is therefore safe, unless that copy is gone and a later, equal record has matched.
Result<std::optional<std::int64_t>> find_copy(const CopiedPartition& partition,
                                              const LogRecord& original, std::int64_t floor,
                                              std::int64_t from, ScanBudget& budget) {
    std::optional<std::int64_t> copy;
    TRY_VOID(budget.scan(partition.target, std::max(floor, from), [&](const LogRecord& record) {
        copy = is_copy_of(record, original) ? std::optional(record.offset) : std::nullopt;
        return !copy;
    }));
    if (!copy || (!partition.is_compacted && floor >= partition.target.start)) {
        return copy;
    }
    // All records up to such a twin were copied between the floor and the match.
    auto left = *copy - floor;
    bool has_twin = false;
    TRY(const bool is_complete,
        budget.scan(partition.source, original.offset + 1, [&](const LogRecord& later) {
            has_twin = left > 0 && (is_copy_of(later, original) || is_copy_of(original, later));
            return !has_twin && --left > 0;
        }));
    return has_twin || !is_complete ? std::nullopt : copy;
}

}  // namespace

Position safe_position(const CopiedPartition& partition, std::int64_t committed, Position earlier) {
    if (earlier.source > committed || earlier.target > partition.target.end) {
        earlier = {};
    }
    const bool is_unchanged = earlier.is_exact && earlier.source == committed &&
                              committed < partition.source.end &&
                              earlier.target >= partition.target.start;
    return is_unchanged
               ? earlier
               : Position{committed, std::max(earlier.target, partition.floor_of(committed))};
}

Result<Translation> begin_translation(const CopiedPartition& partition, std::int64_t committed,
                                      Position earlier) {
    const auto& source = partition.source;
    const auto& target = partition.target;
    const auto safe = safe_position(partition, committed, earlier);
    // The target may still have the unread records that the source has deleted.
    const bool has_fallen_behind = committed < source.start && target.end > 0;
    if (safe.is_exact || (has_fallen_behind && safe.target >= target.start)) {
        return Translation{safe};
    }
    TRY(auto next, first_record(source, committed));
    if (has_fallen_behind && (!next || partition.floor_of(next->offset) >= target.start)) {
        return Translation{{committed, target.start}};
    }
    const auto last_copied = partition.last_copied.value_or(-1);
    if (!next) {
        TRY(const auto uncopied, first_record(source, last_copied + 1));
        return Translation{{committed, target.end, !uncopied}};
    }
    const bool is_copied = next->offset <= last_copied;
    if (!is_copied) {
        TRY(next, first_record(source, last_copied));
        if (!next || next->offset != last_copied) {
            return Translation{safe};
        }
    }
    return Translation{.position = safe,
                       .record = next,
                       .floor = safe_position(partition, next->offset, earlier).target,
                       .is_next = is_copied};
}

Result<Position> finish_translation(const CopiedPartition& partition, const Translation& begun,
                                    std::int64_t at_time, ScanBudget& budget) {
    const auto safe = begun.position;
    if (!begun.record || (begun.record->timestamp >= 0 && at_time < 0)) {
        return safe;
    }
    TRY(const auto copy, find_copy(partition, *begun.record, begun.floor, at_time, budget));
    if (!copy) {
        return safe;
    }
    return safe.source < partition.source.start
               ? Position{safe.source, partition.target.start}
               : Position{safe.source, std::max(*copy, safe.target), begun.is_next};
}

}  // namespace ballast::mirror
