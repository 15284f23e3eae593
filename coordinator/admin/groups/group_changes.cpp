#include "coordinator/admin/groups/group_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/kafka/delete_groups.hpp"
#include "common/kafka/list_offsets.hpp"
#include "common/kafka/offset_commit.hpp"
#include "common/kafka/share_group_offsets.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/guard/requests.hpp"

namespace ballast {

using kafka::ApiKey;

namespace {

Error to_error(std::int16_t code, const std::string& what) {
    constexpr std::int16_t kUnknownMember = 25;
    constexpr std::int16_t kNotEmpty = 68;
    constexpr std::int16_t kNotFound = 69;
    const auto name = kafka::error_name(code);
    switch (code) {
        case kUnknownMember:
        case kNotEmpty:
            return {ErrorKind::refused,
                    what + ": the group has active members again; stop its consumers first", name};
        case kNotFound:
            return {ErrorKind::not_found, what + ": the group no longer exists", name};
        default:
            return {ErrorKind::refused, fmt::format("{}: {}", what, name), name};
    }
}

Result<AskedBroker*> coordinator_of(AskedBrokers& brokers, const Group& group) {
    for (auto* broker : brokers.all()) {
        if (broker->agent.name == group.coordinator) {
            return broker;
        }
    }
    return fail(ErrorKind::unreachable, "the group has no coordinator");
}

template <class T, class Ask>
Result<T> change(AskedBrokers& brokers, const Group& group, const std::string& what, Ask ask) {
    TRY(auto* const coordinator, coordinator_of(brokers, group));
    coordinator->channel.set_changes(true);
    auto answer = std::move(brokers.ask_each<T>({coordinator}, ask).front());
    coordinator->channel.set_changes(false);
    if (!answer) {
        return std::unexpected(in_context(std::move(answer).error(), what));
    }
    return answer;
}

// Without named topics, a reset covers each topic in which the group has a committed offset. Its
// other partitions count too, or consumers would start there as `auto.offset.reset` says.
std::vector<ResetTopic> consumed_topics(const Group& group) {
    std::set<std::string> names;
    for (const auto& partition : group.partitions) {
        if (partition.committed) {
            names.insert(partition.topic);
        }
    }
    std::vector<ResetTopic> topics;
    std::ranges::transform(names, std::back_inserter(topics), [](const std::string& name) {
        return ResetTopic{.topic = name, .partitions = {}};
    });
    return topics;
}

// The group's partitions that are meant, each with what is committed.
Result<std::vector<GroupPartition>> chosen(AskedBrokers& brokers, const Group& group,
                                           const std::vector<ResetTopic>& topics) {
    std::vector<GroupPartition> partitions;
    if (topics.empty()) {
        return partitions;
    }
    std::map<std::pair<std::string_view, std::int32_t>, const GroupPartition*> known;
    for (const auto& partition : group.partitions) {
        known[{partition.topic, partition.partition}] = &partition;
    }
    const auto names = to_vector(topics, &ResetTopic::topic);
    TRY(const auto metadata, read_topics(brokers, names));
    for (const auto& wanted : topics) {
        const auto topic = std::ranges::find(metadata.topics, wanted.topic, &kafka::Topic::name);
        if (topic == metadata.topics.end() || topic->partitions.empty()) {
            return fail(
                ErrorKind::not_found,
                fmt::format("there is no topic '{}'; run `ballast topic list` to see all topics",
                            wanted.topic));
        }
        auto numbers = wanted.partitions;
        if (numbers.empty()) {
            std::ranges::transform(topic->partitions, std::back_inserter(numbers),
                                   &kafka::Partition::index);
        }
        std::ranges::sort(numbers);
        for (const auto number : numbers) {
            if (std::ranges::find(topic->partitions, number, &kafka::Partition::index) ==
                topic->partitions.end()) {
                return fail(ErrorKind::not_found,
                            fmt::format("{} has no partition {}; its partitions are 0 to {}",
                                        wanted.topic, number, topic->partitions.size() - 1));
            }
            const auto* const own = known[{wanted.topic, number}];
            partitions.push_back(
                own != nullptr ? *own : GroupPartition{.topic = wanted.topic, .partition = number});
        }
    }
    return partitions;
}

// In the order of `partitions`. `moment` is in milliseconds since 1970.
Result<std::vector<LogRange>> read_log_ranges(AskedBrokers& brokers,
                                              const std::vector<GroupPartition>& partitions,
                                              std::optional<std::int64_t> moment) {
    const std::vector<Group> asked{Group{.partitions = partitions}};
    std::vector<std::string> gaps;
    std::vector<std::int64_t> which{kafka::kEarliestOffset, kafka::kLatestOffset};
    if (moment) {
        which.push_back(*moment);
    }
    const auto found = find_offsets(brokers, asked, which, gaps);
    const auto& begins = found.at(0);
    const auto& ends = found.at(1);
    const auto& times = found.back();
    std::vector<LogRange> ranges;
    for (const auto& partition : partitions) {
        const std::pair where(partition.topic, partition.partition);
        for (const auto* known : {&begins, &ends, &times}) {
            const auto offset = known->find(where);
            if (offset == known->end() || !offset->second) {
                const auto why =
                    offset == known->end()
                        ? Error{ErrorKind::unreachable, "its leader did not respond", {}}
                        : offset->second.error();
                return fail(
                    why.kind,
                    fmt::format(
                        "nothing was changed, because the offsets of {}-{} could not be read: {}",
                        where.first, where.second, why.message));
            }
        }
        LogRange range{.begin = *begins.at(where), .end = *ends.at(where)};
        if (moment && *times.at(where) >= 0) {
            range.at_time = *times.at(where);
        }
        ranges.push_back(range);
    }
    return ranges;
}

// Moves `at_time` back if the records just before it have no timestamp. Those that lie further back
// were written before a record that is known to be older, so a replay does not need them.
Result<void> include_records_of_unknown_age(AskedBrokers& brokers,
                                            const std::vector<GroupPartition>& partitions,
                                            std::vector<LogRange>& ranges) {
    const auto names = to_set(partitions, &GroupPartition::topic);
    TRY(const auto metadata, read_topics(brokers, {names.begin(), names.end()}));
    std::map<std::pair<std::string_view, std::int32_t>, std::int32_t> leaders;
    for (const auto& topic : metadata.topics) {
        for (const auto& partition : topic.partitions) {
            leaders[{topic.name, partition.index}] = partition.leader;
        }
    }
    std::vector<OldRecords> old;
    for (std::size_t i = 0; i < ranges.size(); ++i) {
        const auto leader = leaders.find({partitions[i].topic, partitions[i].partition});
        old.push_back({partitions[i].topic, partitions[i].partition,
                       leader == leaders.end() ? -1 : leader->second, ranges[i].begin,
                       std::max(ranges[i].begin, ranges[i].at_time.value_or(ranges[i].end))});
    }
    const auto verdicts = check_record_ages(brokers, old, {.only_last_run = true});
    for (std::size_t i = 0; i < ranges.size(); ++i) {
        if (verdicts[i].without_timestamp) {
            ranges[i].at_time = verdicts[i].end;
            ranges[i].earlier = EarlierRecords::without_timestamp;
        } else if (verdicts[i].is_unread(old[i])) {
            ranges[i].earlier = EarlierRecords::not_checked;
        }
    }
    return {};
}

// The result for each partition.
Result<std::vector<kafka::OffsetCommitted>> write_offsets(
    AskedBrokers& brokers, const Group& group, const std::string& what,
    const guard::Approved<guard::OffsetChange>& offsets) {
    const auto body = request_for(offsets);
    if (!offsets->is_share_group) {
        return change<std::vector<kafka::OffsetCommitted>>(
            brokers, group, what, [&](auto& broker, auto limit) {
                return broker.exchange.ask(ApiKey::offset_commit, body, kafka::decode_offset_commit,
                                           limit);
            });
    }
    TRY(auto altered,
        change<kafka::AlteredShareOffsets>(brokers, group, what, [&](auto& broker, auto limit) {
            return broker.exchange.ask(ApiKey::alter_share_group_offsets, body,
                                       kafka::decode_alter_share_offsets, limit);
        }));
    if (altered.error != 0) {
        return std::unexpected(to_error(altered.error, what));
    }
    return std::move(altered.partitions);
}

}  // namespace

Result<void> check_without_members(const Group& group, std::string_view deed) {
    if (group.members.empty()) {
        return {};
    }
    std::vector<std::string> hosts;
    for (const auto& member : group.members) {
        hosts.push_back(printable(member.client_id) + " on " + member.host);
    }
    std::ranges::sort(hosts);
    hosts.erase(std::ranges::unique(hosts).begin(), hosts.end());
    constexpr std::size_t kMost = 5;
    const auto more = hosts.size() > kMost ? ", ..." : "";
    hosts.resize(std::min(hosts.size(), kMost));
    return fail(
        ErrorKind::refused,
        fmt::format("the group '{}' has {} ({}{}); stop them before the group is {}", group.name,
                    counted(group.members.size(), "active member"), join(hosts, ", "), more, deed),
        "NON_EMPTY_GROUP");
}

Result<std::vector<OffsetMove>> plan_reset(AskedBrokers& brokers, const Group& group,
                                           const std::vector<ResetTopic>& topics,
                                           const ResetTarget& target) {
    TRY(auto partitions, chosen(brokers, group, topics.empty() ? consumed_topics(group) : topics));
    if (partitions.empty()) {
        return std::unexpected(
            with_advice({ErrorKind::not_found,
                         fmt::format("the group '{}' has no committed offsets", group.name),
                         {}},
                        "specify the topics with {topics}"));
    }
    const bool is_by_time = target.to == ResetTarget::To::time;
    TRY(auto ranges, read_log_ranges(brokers, partitions,
                                     is_by_time ? std::optional(target.number) : std::nullopt));
    if (is_by_time) {
        TRY_VOID(include_records_of_unknown_age(brokers, partitions, ranges));
    }
    std::vector<OffsetMove> moves;
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        TRY(auto move, plan_move(partitions[i], target, ranges[i]));
        moves.push_back(std::move(move));
    }
    return moves;
}

Result<std::vector<OffsetMove>> recheck_reset(AskedBrokers& brokers, const Group& group,
                                              std::vector<OffsetMove> moves) {
    std::map<std::pair<std::string, std::int32_t>, std::optional<std::int64_t>> committed;
    for (const auto& partition : group.partitions) {
        committed[{partition.topic, partition.partition}] = partition.committed;
    }
    std::vector<GroupPartition> partitions;
    for (const auto& move : moves) {
        const auto current = committed[{move.topic, move.partition}];
        if (move.from && move.from != current) {
            return fail(
                ErrorKind::refused,
                fmt::format("nothing was reset, because the committed offset of {}-{} is no "
                            "longer {}; make sure that no consumer runs, and plan the "
                            "reset again",
                            move.topic, move.partition, *move.from),
                "OFFSETS_CHANGED");
        }
        partitions.push_back(
            {.topic = move.topic, .partition = move.partition, .committed = current});
    }
    TRY(const auto ranges, read_log_ranges(brokers, partitions, std::nullopt));
    for (std::size_t i = 0; i < moves.size(); ++i) {
        const ResetTarget target{.to = ResetTarget::To::offset, .number = moves[i].to};
        TRY(moves[i], plan_move(partitions[i], target, ranges[i]));
    }
    return moves;
}

Result<void> commit_offsets(AskedBrokers& brokers, const Group& group,
                            const guard::Approved<guard::OffsetChange>& offsets) {
    const auto what = fmt::format("cannot reset the group '{}'", group.name);
    TRY(const auto results, write_offsets(brokers, group, what, offsets));
    for (const auto& result : results) {
        if (result.error != 0) {
            return std::unexpected(to_error(
                result.error, fmt::format("{}, {}-{}", what, result.topic, result.partition)));
        }
    }
    return {};
}

Result<void> delete_group(AskedBrokers& brokers, const Group& group,
                          const guard::Approved<guard::GroupDeletion>& deletion) {
    const auto what = fmt::format("cannot delete the group '{}'", group.name);
    TRY(const auto results, change<std::vector<kafka::DeletedGroup>>(
                                brokers, group, what, [&](auto& broker, auto limit) {
                                    return broker.exchange.ask(ApiKey::delete_groups,
                                                               request_for(deletion),
                                                               kafka::decode_delete_groups, limit);
                                }));
    for (const auto& result : results) {
        if (result.error != 0) {
            return std::unexpected(to_error(result.error, what));
        }
    }
    return {};
}

}  // namespace ballast
