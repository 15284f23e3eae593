#include "coordinator/admin/groups/group.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "common/kafka/api.hpp"

namespace ballast {

Group make_group(kafka::DescribedGroup described, const kafka::GroupOffsets& offsets,
                 std::string coordinator) {
    std::map<std::pair<std::string, std::int32_t>, GroupPartition> partitions;
    for (const auto& committed : offsets.partitions) {
        auto& partition = partitions[{committed.topic, committed.partition}];
        if (committed.error != 0) {
            partition.problem = kafka::error_name(committed.error);
        } else if (committed.offset >= 0) {
            partition.committed = committed.offset;
            partition.share_lag = committed.lag >= 0 ? std::optional(committed.lag) : std::nullopt;
        }
    }
    for (const auto& member : described.members) {
        for (const auto& topic : member.assigned.value_or(std::vector<kafka::TopicPartitions>())) {
            for (const auto index : topic.partitions) {
                auto& partition = partitions[{topic.topic, index}];
                if (described.type == kafka::GroupType::share && !partition.member.empty()) {
                    partition.other_members.push_back(member.id);
                } else {
                    partition.member = member.id;
                }
            }
        }
    }
    Group group{.name = std::move(described.name),
                .state = std::move(described.state),
                .protocol_type = std::move(described.protocol_type),
                .assignor = std::move(described.protocol),
                .coordinator = std::move(coordinator),
                .members = std::move(described.members),
                .partitions = {},
                .type = described.type};
    for (auto& [where, partition] : partitions) {
        std::tie(partition.topic, partition.partition) = where;
        group.partitions.push_back(std::move(partition));
    }
    return group;
}

bool awaits_first_commit(const GroupPartition& partition) {
    return partition.problem.empty() && !partition.committed && !partition.member.empty() &&
           partition.end.value_or(0) > partition.start.value_or(0);
}

bool is_unread(const GroupPartition& partition) {
    return partition.problem.empty() && !partition.committed && partition.member.empty() &&
           partition.end.value_or(0) > partition.start.value_or(0);
}

bool has_missed_records(const GroupPartition& partition) {
    return partition.committed &&
           partition.start.value_or(0) - *partition.committed > kMostTrailingMarkers;
}

Lag lag_of(const GroupPartition& partition) {
    if (!partition.problem.empty()) {
        return {.records = {}, .unknown = true};
    }
    if (!partition.committed || !partition.end) {
        return {};
    }
    // The log start is read after the log end, and may have passed it.
    const auto start = std::min(partition.start.value_or(0), *partition.end);
    if (*partition.committed < start) {
        const auto left = *partition.end - start;
        return {.records = std::min(partition.share_lag.value_or(left), left)};
    }
    return {.records = partition.share_lag.value_or(*partition.end - *partition.committed)};
}

Lag lag_of(const Group& group) {
    Lag sum;
    for (const auto& partition : group.partitions) {
        const auto lag = lag_of(partition);
        if (lag.unknown) {
            return lag;
        }
        sum.more = sum.more || awaits_first_commit(partition) || is_unread(partition);
        if (lag.records) {
            // What one partition lacks is not taken off the others.
            sum.records = sum.records.value_or(0) + std::max<std::int64_t>(*lag.records, 0);
        }
    }
    return sum;
}

bool may_be_above(const Lag& lag, std::int64_t records) {
    return lag.unknown || lag.more || lag.records > records;
}

}  // namespace ballast
