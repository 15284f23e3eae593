// Consumer groups as people ask for them: who reads what, and how far behind. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/kafka/describe_groups.hpp"
#include "common/kafka/offset_fetch.hpp"

namespace ballast {

struct GroupPartition {
    std::string topic;
    std::int32_t partition = 0;
    std::optional<std::int64_t> committed;  // the next record to read; none: nothing was committed
    std::optional<std::int64_t> end;        // of the log; none: not known
    std::string problem;                    // why something is not known
    std::string member;                     // its id; empty: nobody reads
    // In a share group several members read a partition, and acknowledge records out of order.
    std::vector<std::string> other_members = {};
    std::optional<std::int64_t> share_lag = {};  // as Kafka counts it; none: not reported
    std::optional<std::int64_t> start = {};      // The log start offset, if it is known.
};

struct Group {
    std::string name;
    std::string state;          // as Kafka names it: "Stable", "Empty", ...
    std::string protocol_type;  // "consumer", "connect"; empty: only offsets were committed
    std::string assignor;       // empty: the group is not stable
    std::string coordinator;    // "kafka-1"
    std::vector<kafka::GroupMember> members;
    std::vector<GroupPartition> partitions;  // committed or assigned, by topic and number
    kafka::GroupType type = kafka::GroupType::classic;
};

Group make_group(kafka::DescribedGroup described, const kafka::GroupOffsets& offsets,
                 std::string coordinator);

// Each transaction ends with a marker, which takes an offset that some consumers never commit. A
// gap of up to this many offsets may therefore hold no record.
inline constexpr std::int64_t kMostTrailingMarkers = 16;

// Whether it has a member and records, but no committed offset.
bool awaits_first_commit(const GroupPartition& partition);
// Whether it has records, but neither a member nor a committed offset.
bool is_unread(const GroupPartition& partition);
// Whether retention has deleted more unread offsets than transaction markers can explain.
bool has_missed_records(const GroupPartition& partition);

// Records that are written and not yet committed as read.
struct Lag {
    std::optional<std::int64_t> records;  // none: nothing was committed, or
    bool unknown = false;                 // not known
    bool more = false;  // perhaps: a partition has records, but no committed offset
    bool operator==(const Lag&) const = default;
};
// Records that were deleted before the group read them do not count.
// Below 0: committed is more than there is, since the log lost its end or the topic is another one.
Lag lag_of(const GroupPartition& partition);
// Of all partitions together; one that is not known makes the sum unknown.
Lag lag_of(const Group& group);
// Also where it is not known.
bool may_be_above(const Lag& lag, std::int64_t records);

}  // namespace ballast
