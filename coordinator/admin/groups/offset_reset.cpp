#include "coordinator/admin/groups/offset_reset.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "common/base/advice.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast {

Result<ResetTopic> parse_reset_topic(std::string_view text) {
    const auto colon = text.find(':');
    ResetTopic topic{.topic = std::string(text.substr(0, colon)), .partitions = {}};
    if (colon == text.npos) {
        return topic;
    }
    constexpr std::int64_t kMost = 1'000'000;
    for (const auto part : split(text.substr(colon + 1), ',')) {
        const auto number = parse_integer(part);
        if (!number || *number < 0 || *number > kMost) {
            return fail(
                ErrorKind::invalid,
                fmt::format("{}: '{}' is not a partition number; use the form orders or orders:0,2",
                            text, part));
        }
        topic.partitions.push_back(static_cast<std::int32_t>(*number));
    }
    return topic;
}

Result<OffsetMove> plan_move(const GroupPartition& partition, const ResetTarget& target,
                             const LogRange& range) {
    OffsetMove move{
        .topic = partition.topic, .partition = partition.partition, .from = partition.committed};
    switch (target.to) {
        case ResetTarget::To::earliest:
            move.to = range.begin;
            break;
        case ResetTarget::To::latest:
            move.to = range.end;
            break;
        case ResetTarget::To::offset:
            move.to = target.number;
            break;
        case ResetTarget::To::time:
            move.to = range.at_time.value_or(range.end);
            move.earlier = range.earlier;
            break;
        case ResetTarget::To::shift:
            if (!move.from) {
                return std::unexpected(with_advice(
                    {ErrorKind::invalid,
                     fmt::format("the group has no committed offset in {}-{}, so there is nothing "
                                 "to shift",
                                 move.topic, move.partition),
                     {}},
                    "name the other partitions in {topics}, as in orders:0,2, and reset that one "
                    "to an absolute target"));
            }
            // A larger shift would end past the log too, and could overflow.
            move.to = *move.from + std::min(target.number, std::max(range.begin, range.end));
            break;
    }
    const auto within_log = [&](std::int64_t offset) {
        return std::clamp(offset, range.begin, std::max(range.begin, range.end));
    };
    move.to = within_log(move.to);
    move.passed_over = move.from ? 0 : move.to - range.begin;
    if (move.from && within_log(*move.from) != *move.from) {
        move.from_in_log = within_log(*move.from);
    }
    return move;
}

guard::OffsetChange offset_change(const Group& group, const std::vector<OffsetMove>& moves) {
    guard::OffsetChange change{.group = group.name,
                               .is_share_group = group.type == kafka::GroupType::share};
    for (const auto& move : moves) {
        change.offsets.push_back({move.topic, move.partition, move.to});
        change.skipped_records += std::max<std::int64_t>(0, move.distance());
    }
    return change;
}

std::vector<std::string> timestamp_warnings(const std::vector<OffsetMove>& moves) {
    std::map<EarlierRecords, coordinator::NamedPartitions> partitions;
    for (const auto& move : moves) {
        partitions[move.earlier].add(fmt::format("{}-{}", move.topic, move.partition));
    }
    std::vector<std::string> warnings;
    if (const auto& found = partitions[EarlierRecords::without_timestamp]; found.count > 0) {
        warnings.push_back(
            fmt::format("records without a timestamp come just before that time in {}; their age "
                        "is unknown, so the group "
                        "reads them too, and the whole partition if they are too many to check. To "
                        "choose another position, reset to an offset",
                        words(found)));
    }
    if (const auto& unread = partitions[EarlierRecords::not_checked]; unread.count > 0) {
        warnings.push_back(
            fmt::format("the records before the new offset could not be read in {}; the reset "
                        "skips those without a "
                        "timestamp, even if they are new",
                        words(unread)));
    }
    return warnings;
}

std::string consequences(const std::vector<OffsetMove>& moves, bool dry_run) {
    const auto* const verb = dry_run ? "would" : "will";
    std::int64_t again = 0;
    std::int64_t skipped = 0;
    for (const auto& move : moves) {
        const auto by = move.distance();
        (by < 0 ? again : skipped) += std::abs(by);
    }
    std::vector<std::string> parts;
    if (again > 0) {
        parts.push_back(fmt::format("{} {} be read again", counted(again, "record"), verb));
    }
    if (skipped > 0) {
        parts.push_back(fmt::format("{} {} be skipped", counted(skipped, "record"), verb));
    }
    return join(parts, ", ");
}

}  // namespace ballast
