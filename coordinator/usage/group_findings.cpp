#include "coordinator/usage/group_findings.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <fmt/ranges.h>
#include <algorithm>
#include <map>
#include <set>

#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/shell_word.hpp"
#include "common/base/utf8.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kLongestGroupName = 255;

std::string partition_name(const StalledPartition& partition) {
    return fmt::format("{}-{}", partition.topic, partition.partition);
}

Notice group_notice(const char* code, const GroupLag& group,
                    const std::vector<StalledPartition>& partitions) {
    Notice notice{.code = code};
    std::set<std::string> topics;
    for (const auto& partition : partitions) {
        topics.insert(partition.topic);
        notice.partitions.push_back(partition_name(partition));
    }
    notice.application = {.topics = {topics.begin(), topics.end()}, .groups = {group.name}};
    return notice;
}

std::string unassigned_advice(const GroupLag& group) {
    std::map<std::string, std::vector<std::int32_t>> without_offset;
    for (const auto& partition : group.unassigned) {
        if (!partition.offset) {
            without_offset[partition.topic].push_back(partition.partition);
        }
    }
    std::string topics;
    for (const auto& [topic, numbers] : without_offset) {
        topics += fmt::format(" --topic {}:{}", topic, fmt::join(numbers, ","));
    }
    if (group.unassigned.size() == LagTracker::kMostStalls) {
        topics = " --topic TOPIC:N,N";  // The list is cut.
    }
    if (topics.empty()) {
        return "restart a member, so that the group rebalances";
    }
    return fmt::format(
        "with auto.offset.reset=latest, the group would skip the waiting records: stop it, and run "
        "`ballast group reset {0}{1} --to-earliest` for the partitions that `ballast group "
        "describe "
        "{0}` shows without an offset. Then, or with auto.offset.reset=earliest, restart a member",
        group_argument(group.name), topics);
}

Notice stalled_notice(const GroupLag& group) {
    const auto& worst = group.stalls.front();
    const auto name = group_argument(group.name);
    const bool is_held = group.members > 0 && group.state != "Stable";
    auto notice = group_notice("CONSUMER_GROUP_STALLED", group, group.stalls);
    notice.message = fmt::format(
        "{} has unread records, but has been {} in {} for {} minutes{}{}", the_group(group.name),
        worst.offset ? fmt::format("at offset {}", *worst.offset) : "without a committed offset",
        partition_name(worst), worst.stalled / std::chrono::minutes{1},
        group.stalls.size() > 1 ? ", and is stalled in other partitions too" : "",
        !group.rebalances.empty() ? fmt::format("; it keeps rebalancing ({})", group.rebalances)
        : is_held                 ? fmt::format("; it is still in the state {}", group.state)
                                  : "");
    // Ballast cannot see why an application stands still, so it never advises skipping a record.
    notice.next_step = fmt::format(
        "run `ballast group describe {}` to find the member, and read its application's log, which "
        "shows whether it fails on that record or waits for something else",
        name);
    if (const auto& id = worst.transaction) {
        notice.message +=
            fmt::format("; {} is open there, and read_committed consumers cannot read past it",
                        id->empty() ? "a transaction"
                                    : fmt::format("the transaction {:?}",
                                                  utf8_prefix(valid_utf8(*id), kLongestGroupName)));
        notice.next_step =
            id->empty()
                ? fmt::format("run `ballast topic producers {}` to see its producer", worst.topic)
                : fmt::format(
                      "start that producer again, which ends its transaction, or wait for its "
                      "transaction.timeout.ms. If it is gone for good, `ballast kafka transactions "
                      "forceTerminateTransaction --transactionalId {}` (Kafka 4.1 or later) aborts "
                      "the transaction. Moving the group's offset does not help",
                      group_argument(*id) == "GROUP" ? "ID" : group_argument(*id));
    }
    return notice;
}

}  // namespace

std::string the_group(const std::string& name) {
    return fmt::format("the consumer group {:?}", utf8_prefix(valid_utf8(name), kLongestGroupName));
}

std::string group_argument(const std::string& name) {
    return name.size() > kLongestGroupName || name.starts_with('-') || name.contains('`') ||
                   printable(name) != name
               ? "GROUP"
               : shell_word(name);
}

void limit_group_findings(std::vector<Notice>& notices, std::string_view others) {
    if (notices.size() > kMostGroupFindings) {
        const auto rest = notices.size() - kMostGroupFindings;
        notices.resize(kMostGroupFindings);
        notices.back().message += fmt::format("; {} more {}", rest, others);
    }
}

std::vector<Notice> stalled_group_notices(const std::vector<GroupLag>& groups) {
    auto stalled = to_vector_if(
        groups, [](const auto& group) { return !group.stalls.empty(); },
        [](const auto& group) { return &group; });
    // An old stall must not hide a new one.
    std::ranges::sort(stalled, {},
                      [](const GroupLag* group) { return std::pair(group->stalled, group); });
    auto notices =
        to_vector(stalled, [&](const auto* const group) { return stalled_notice(*group); });
    limit_group_findings(notices, "groups are stalled, which `ballast group list --stalled` shows");
    return notices;
}

std::vector<Notice> unassigned_partition_notices(const std::vector<GroupLag>& groups) {
    std::vector<Notice> notices;
    for (const auto& group : groups) {
        if (group.unassigned.empty()) {
            continue;
        }
        auto& notice =
            notices.emplace_back(group_notice("PARTITIONS_UNASSIGNED", group, group.unassigned));
        notice.message = fmt::format(
            "records wait in {}{}, which no member of {} has, although it reads that topic",
            group.unassigned.size() == LagTracker::kMostStalls ? "at least " : "",
            words({notice.partitions, notice.partitions.size()}), the_group(group.name));
        notice.next_step = unassigned_advice(group);
    }
    limit_group_findings(notices, "groups leave partitions unassigned");
    return notices;
}

void add_stalls(const std::vector<GroupLag>& groups, Json::Value& group) {
    const auto name = group["name"].asString();
    const auto lag = std::ranges::lower_bound(groups, name, {}, &GroupLag::name);
    const bool is_known = lag != groups.end() && lag->name == name;
    const GroupLag none;
    const auto& measured = is_known ? *lag : none;
    group["stalled"] = !measured.stalls.empty();
    group["stalled_seconds"] = is_known ? Json::Value(measured.stalled.count()) : Json::Value();
    group["rebalance_reason"] = measured.rebalances;
    if (!group.isMember("partitions")) {
        return;
    }
    for (auto& row : group["partitions"]) {
        // The group may have advanced since it was measured.
        const auto stall = std::ranges::find_if(measured.stalls, [&](const StalledPartition& one) {
            return row["partition"].asInt() == one.partition && row["topic"] == one.topic &&
                   row.get("current_offset", Json::Value()) ==
                       (one.offset ? Json::Value(Json::Int64{*one.offset}) : Json::Value());
        });
        row["stalled_seconds"] =
            stall == measured.stalls.end() ? Json::Value() : Json::Value(stall->stalled.count());
    }
}

}  // namespace ballast::coordinator
