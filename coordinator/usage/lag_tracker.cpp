#include "coordinator/usage/lag_tracker.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <utility>
#include "common/base/utf8.hpp"

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;

void extend_trend(std::vector<LagPoint>& trend, LagPoint point) {
    if (trend.size() > 1 && trend.back().at - trend[trend.size() - 2].at < 1min) {
        trend.pop_back();
    }
    trend.push_back(point);
    std::erase_if(trend, [&](const LagPoint& old) { return point.at - old.at > 1h; });
}

}  // namespace

void LagTracker::Backlog::advance(std::int64_t position, EndOffset end) {
    constexpr std::size_t kMostEnds = 32;
    // An end offset goes back when the log is truncated or the topic is created again.
    std::erase_if(ends, [&](const EndOffset& old) {
        return old.offset <= position || old.offset > end.offset;
    });
    if (ends.empty() || ends.back().offset < end.offset) {
        ends.push_back(end);
    }
    if (ends.size() <= kMostEnds) {
        return;
    }
    // Drop the sample whose loss makes the smallest error in relation to its age.
    const auto error = [&](auto one) {
        return std::chrono::duration<double>(one[1].first_seen - one[-1].first_seen) /
               (end.first_seen - one[-1].first_seen);
    };
    auto dropped = ends.begin() + 1;
    for (auto one = dropped; one + 1 != ends.end(); ++one) {
        dropped = error(one) < error(dropped) ? one : dropped;
    }
    ends.erase(dropped);
}

bool LagTracker::Backlog::has_records(const GroupPartition& partition, std::int64_t position,
                                      const TailReader& read_tail) {
    if (*partition.end - position > kMostTrailingMarkers || tail == LogTail::records) {
        return true;
    }
    // The log is read only once it stands still, and once for each end.
    if (std::exchange(tail_end, *partition.end) != *partition.end) {
        tail = LogTail::unchecked;
    } else if (tail == LogTail::unchecked && read_tail) {
        tail = read_tail(partition, position);
    }
    // Without a commit, the lag is the whole log, which begins with a record as a rule.
    return tail == LogTail::records || (tail == LogTail::unreadable && !partition.committed);
}

void LagTracker::Tracked::measure_backlogs(const Group& group, GroupLag& lag,
                                           const TailReader& read_tail) {
    using std::chrono::floor;
    using std::chrono::seconds;
    auto before = std::exchange(backlogs, {});
    const bool is_rebalancing = !group.members.empty() && group.state != "Stable";
    const auto count = [&](const Backlog& backlog) {
        lag.age = std::max(lag.age, floor<seconds>(seen - backlog.ends.front().first_seen));
        lag.stalled = std::max(lag.stalled, floor<seconds>(seen - backlog.unchanged_since));
    };
    for (const auto& partition : group.partitions) {
        const std::pair key(partition.topic, partition.partition);
        const auto behind = lag_of(partition);
        if (behind.unknown) {
            backlogs.insert(before.extract(key));
        }
        // A share group has no offset until its first fetch, and then usually starts at the end.
        const bool is_first =
            awaits_first_commit(partition) && group.type != kafka::GroupType::share;
        lag.uncommitted_partitions += is_first ? 1 : 0;
        auto earlier = before.extract(key);
        // Some clients commit the offset of their last record, which leaves a lag of 1.
        if (!is_first && behind.records <= 1) {
            continue;
        }
        auto& backlog = backlogs[key] =
            earlier ? std::move(earlier.mapped()) : Backlog{.unchanged_since = seen};
        if (const auto committed = partition.committed.value_or(-1);
            backlog.committed != committed) {
            backlog = {
                .committed = committed, .unchanged_since = seen, .ends = std::move(backlog.ends)};
        }
        const auto position = std::max(backlog.committed, partition.start.value_or(0));
        const bool has_records =
            partition.share_lag || backlog.has_records(partition, position, read_tail);
        if (!has_records || (partition.member.empty() && !is_rebalancing)) {
            backlog.unchanged_since = seen;
        }
        if (!has_records) {
            backlog.ends.clear();
            continue;
        }
        backlog.advance(position, {seen, *partition.end});
        count(backlog);
    }
    // A partition without a commit is not listed while it has no member, and a consumer that fails
    // on its first record causes one rebalance after another.
    for (auto& [key, backlog] : before) {
        if (is_rebalancing && backlog.committed < 0 && !backlog.ends.empty()) {
            ++lag.uncommitted_partitions;
            count(backlogs[key] = std::move(backlog));
        }
    }
}

std::vector<GroupLag> LagTracker::update(const std::vector<Group>& groups, SteadyTime now,
                                         const TailReader& read_tail) {
    // A group is missing for a while when its coordinator restarts.
    std::erase_if(groups_, [&](const auto& entry) { return now - entry.second.seen > 5min; });
    std::vector<GroupLag> all;
    for (const auto& group : groups) {
        GroupLag lag{.name = group.name,
                     .state = group.state,
                     .members = group.members.size(),
                     .records = lag_of(group).records};
        for (auto first = group.partitions.begin(); first != group.partitions.end();) {
            const auto last = std::find_if(first, group.partitions.end(), [&](const auto& one) {
                return one.topic != first->topic;
            });
            lag.topics.push_back(first->topic);
            lag.topic_lags.push_back(lag_of(Group{.partitions = {first, last}}));
            first = last;
        }
        auto& tracked = groups_[group.name];
        tracked.seen = now;
        tracked.measure_backlogs(group, lag, read_tail);
        if (lag.records) {
            extend_trend(tracked.trend, {now, *lag.records});
        }
        lag.trend = tracked.trend;
        all.push_back(std::move(lag));
    }
    return all;
}

std::vector<Notice> stalled_group_notices(const std::vector<GroupLag>& groups) {
    const auto count =
        std::ranges::count_if(groups, [](const GroupLag& group) { return group.stalled >= 5min; });
    if (count == 0) {
        return {};
    }
    const auto& worst = *std::ranges::max_element(groups, {}, &GroupLag::stalled);
    return {
        {.code = "CONSUMER_GROUP_STALLED",
         .message =
             fmt::format("the consumer group {:?} has members and unread records, but its offset "
                         "in a partition has not advanced for {} minutes{}",
                         utf8_prefix(worst.name, 255), worst.stalled / 1min,
                         count > 1 ? fmt::format("; {} groups are stalled in all", count) : ""),
         .next_step =
             "run `ballast group describe GROUP` to find the member, and check its application"}};
}

}  // namespace ballast::coordinator
