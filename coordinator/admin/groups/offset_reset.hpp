// Where a consumer group would go on after `group reset`. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/admin/groups/group.hpp"
#include "coordinator/guard/changes.hpp"

namespace ballast {

// "orders" is the whole topic, "orders:0,2" two partitions of it, as kafka-consumer-groups has it.
struct ResetTopic {
    std::string topic;
    std::vector<std::int32_t> partitions;  // empty: all
    bool operator==(const ResetTopic&) const = default;
};
// Errors: invalid.
Result<ResetTopic> parse_reset_topic(std::string_view text);

// Where a group shall go on.
struct ResetTarget {
    enum class To : std::uint8_t { earliest, latest, offset, time, shift };
    To to = To::earliest;
    std::int64_t number = 0;  // an offset, milliseconds since 1970, or by how many
};

// Kafka's lookup by time passes over records without a timestamp.
enum class EarlierRecords : std::uint8_t { older, without_timestamp, not_checked };

// Of one partition, as its leader tells.
struct LogRange {
    std::int64_t begin = 0;
    std::int64_t end = 0;
    std::optional<std::int64_t> at_time;  // of the first record from then on; none: nothing is
    EarlierRecords earlier = EarlierRecords::older;
};

struct OffsetMove {
    std::string topic;
    std::int32_t partition = 0;
    std::optional<std::int64_t> from;  // none: nothing was committed
    std::int64_t to = 0;
    // If `from` is outside the log, this is the nearest offset within it.
    std::optional<std::int64_t> from_in_log = {};
    EarlierRecords earlier = EarlierRecords::older;
    std::int64_t passed_over = 0;  // Without `from`, the log has so many offsets before `to`.

    std::int64_t distance() const { return to - from_in_log.value_or(from.value_or(to)); }
    bool operator==(const OffsetMove&) const = default;
};

// Within what there is to read. Errors: invalid (a shift where nothing was committed).
Result<OffsetMove> plan_move(const GroupPartition& partition, const ResetTarget& target,
                             const LogRange& range);

guard::OffsetChange offset_change(const Group& group, const std::vector<OffsetMove>& moves);

// Returns a warning for each reason why a reset by time may not be exact.
std::vector<std::string> timestamp_warnings(const std::vector<OffsetMove>& moves);

// "120 records will be read again, 3 records will be skipped"; empty where none is.
std::string consequences(const std::vector<OffsetMove>& moves, bool dry_run);

}  // namespace ballast
