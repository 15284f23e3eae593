#include "coordinator/admin/groups/group_json.hpp"

#include <fmt/format.h>

#include <limits>
#include <tuple>
#include <utility>

#include "common/base/collect.hpp"

namespace ballast {
namespace {

// Java writes an address with its name, which is empty, in front.
std::string host_of(const kafka::GroupMember& member) {
    return member.host.starts_with('/') ? member.host.substr(1) : member.host;
}

std::int64_t assigned_count(const kafka::GroupMember& member) {
    std::int64_t count = 0;
    for (const auto& topic : member.assigned.value_or(std::vector<kafka::TopicPartitions>())) {
        count += std::ssize(topic.partitions);
    }
    return count;
}

api::GroupDescriptionMember group_member_message(const kafka::GroupMember& member) {
    return {.id = member.id,
            .instance_id = member.instance_id,
            .client_id = member.client_id,
            .host = host_of(member),
            .partitions = member.assigned ? api::Maybe(assigned_count(member)) : std::nullopt};
}

api::GroupDescriptionPartition group_partition_message(const GroupPartition& partition) {
    auto members = partition.other_members;
    if (!partition.member.empty()) {
        members.insert(members.begin(), partition.member);
    }
    return {.topic = partition.topic,
            .partition = partition.partition,
            .current_offset = partition.committed,
            .log_start_offset = partition.start,
            .log_end_offset = partition.end,
            .lag = lag_of(partition).records,
            .member = partition.member,
            .members = std::move(members),
            .problem = partition.problem};
}

// Sets the members that an entry of the list and a description have in common.
template <class Message>
Message group_summary(const Group& group) {
    const auto lag = lag_of(group);
    return {.name = group.name,
            .state = group.state,
            .type = std::string(to_string(group.type)),
            .protocol_type = group.protocol_type,
            .coordinator = group.coordinator,
            .lag = lag.records,
            .lag_known = !lag.unknown && !lag.more,
            .lag_unavailable = lag.unknown};
}

}  // namespace

api::GroupListGroup group_entry(const Group& group) {
    auto out = group_summary<api::GroupListGroup>(group);
    out.members = std::ssize(group.members);
    return out;
}

api::GroupDescription group_message(const Group& group, const GroupPartitionPage& page) {
    auto out = group_summary<api::GroupDescription>(group);
    out.assignor = group.assignor;
    out.members = to_vector(group.members, group_member_message);
    const GroupPartition* last = nullptr;
    for (const auto& partition : group.partitions) {
        if (std::tie(partition.topic, partition.partition) <=
                std::tie(page.after_topic, page.after_partition) ||
            (page.lag_above && !may_be_above(lag_of(partition), *page.lag_above) &&
             !is_unread(partition))) {
            continue;
        }
        if (last != nullptr && out.partitions.size() >= page.most) {
            out.next = fmt::format("{}:{}", last->topic, last->partition);
            break;
        }
        out.partitions.push_back(group_partition_message(partition));
        last = &partition;
    }
    return out;
}

api::GroupReset reset_message(const std::string& group, const std::vector<OffsetMove>& moves,
                              bool done) {
    api::GroupReset out{.group = group, .reset = done};
    for (const auto& move : moves) {
        out.partitions.push_back(
            {move.topic, move.partition, move.from, move.from_in_log, move.to});
        if (move.passed_over > 0) {
            out.passed_over.edit() += move.passed_over;
        }
    }
    return out;
}

Result<std::vector<OffsetMove>> requested_moves(const api::GroupResetRequest& request) {
    std::vector<OffsetMove> moves;
    for (const auto& [topic, partition, from, from_in_log, to] : request.partitions) {
        if (!std::in_range<std::int32_t>(partition)) {
            return fail(ErrorKind::invalid,
                        fmt::format("/partitions/{}: the partition is out of range", moves.size()));
        }
        auto& move = moves.emplace_back(
            OffsetMove{.topic = topic, .partition = static_cast<std::int32_t>(partition)});
        move.from = from.optional();
        move.from_in_log = from_in_log.optional();
        move.to = to;
    }
    if (moves.empty()) {
        return fail(
            ErrorKind::invalid,
            "/partitions: must list the new offsets; POST /v1/plan/group/reset returns them");
    }
    return moves;
}

}  // namespace ballast
