#include "coordinator/admin/groups/group_json.hpp"

#include <fmt/format.h>

#include <limits>
#include <tuple>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"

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

Json::Value group_member_json(const kafka::GroupMember& member) {
    Json::Value out;
    out["id"] = member.id;
    out["instance_id"] = member.instance_id;
    out["client_id"] = member.client_id;
    out["host"] = host_of(member);
    out["partitions"] =
        member.assigned ? Json::Value(Json::Int64{assigned_count(member)}) : Json::Value();
    return out;
}

Json::Value group_partition_json(const GroupPartition& partition) {
    Json::Value out;
    out["topic"] = partition.topic;
    out["partition"] = partition.partition;
    out["current_offset"] = or_null(partition.committed);
    out["log_start_offset"] = or_null(partition.start);
    out["log_end_offset"] = or_null(partition.end);
    out["lag"] = or_null(lag_of(partition).records);
    out["member"] = partition.member;
    out["problem"] = partition.problem;
    out["members"] = Json::arrayValue;
    if (!partition.member.empty()) {
        out["members"].append(partition.member);
    }
    for (const auto& other : partition.other_members) {
        out["members"].append(other);
    }
    return out;
}

}  // namespace

Json::Value group_summary_json(const Group& group) {
    const auto lag = lag_of(group);
    return json_object({{"name", group.name},
                        {"state", group.state},
                        {"protocol_type", group.protocol_type},
                        {"coordinator", group.coordinator},
                        {"lag", or_null(lag.records)},
                        {"lag_known", !lag.unknown && !lag.more},
                        {"lag_unavailable", lag.unknown},
                        {"type", std::string(to_string(group.type))},
                        {"members", Json::Int64{std::ssize(group.members)}}});
}

Json::Value group_json(const Group& group, const GroupPartitionPage& page) {
    auto out = group_summary_json(group);
    out["assignor"] = group.assignor;
    out["members"] = json_array(group.members, group_member_json);
    out["partitions"] = Json::arrayValue;
    out["next"] = Json::Value();
    const GroupPartition* last = nullptr;
    for (const auto& partition : group.partitions) {
        if (std::tie(partition.topic, partition.partition) <=
                std::tie(page.after_topic, page.after_partition) ||
            (page.lag_above && !may_be_above(lag_of(partition), *page.lag_above) &&
             !is_unread(partition))) {
            continue;
        }
        if (last != nullptr && out["partitions"].size() >= page.most) {
            out["next"] = fmt::format("{}:{}", last->topic, last->partition);
            break;
        }
        out["partitions"].append(group_partition_json(partition));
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
