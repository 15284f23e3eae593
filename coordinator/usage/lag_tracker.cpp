#include "coordinator/usage/lag_tracker.hpp"

#include <algorithm>
#include <boost/container_hash/hash.hpp>
#include <tuple>
#include <utility>

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;

// Kubernetes waits up to five minutes before it restarts a crashing container.
constexpr auto kChurnPause = 7min;
constexpr int kLeastChurns = 3;

void keep_longest(std::vector<StalledPartition>& partitions) {
    std::ranges::sort(partitions, {}, [](const StalledPartition& one) {
        return std::tuple(-one.stalled, std::string_view(one.topic), one.partition);
    });
    partitions.resize(std::min(partitions.size(), LagTracker::kMostStalls));
    partitions.shrink_to_fit();
}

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

// A consumer that crashes at once is rarely there when the group is read, but the log has its
// joins.
void LagTracker::Tracked::note_churn(const Group& group, const agent_api::Rebalancing* logged) {
    std::size_t ids = 0;
    for (const auto& member : group.members) {
        ids += std::hash<std::string>()(member.id);  // Their order means nothing.
    }
    std::size_t committed = 0;
    for (const auto& partition : group.partitions) {
        if (partition.committed) {
            boost::hash_combine(committed, *partition.committed);
        }
    }
    advanced = std::exchange(offsets, committed) == committed ? advanced : seen;
    const auto count = logged == nullptr ? 0 : logged->count;
    const bool has_rebalanced = std::exchange(logged_rebalances, count) != count && count > 0;
    if (seen - churned > kChurnPause) {
        churns = 0;
        reason.clear();
    }
    if ((ids != 0 && std::exchange(members, ids) != ids) || has_rebalanced) {
        ++churns;
        churned = seen;
        reason = logged == nullptr ? reason : logged->reason;
    }
}

// It counts only up to the last join, so a group that was shut down never gets there. A job that
// runs now and then advances somewhere, and may have an old offset in a topic that it has dropped.
std::chrono::seconds LagTracker::Tracked::crash_loop(const Backlog& backlog) const {
    return backlog.churns >= kLeastChurns &&
                   (backlog.was_assigned || advanced <= backlog.first_churn)
               ? std::chrono::floor<std::chrono::seconds>(churned - backlog.first_churn)
               : 0s;
}

void LagTracker::Tracked::count_backlog(const std::pair<std::string, std::int32_t>& place,
                                        Backlog& backlog, GroupLag& lag) const {
    using std::chrono::floor;
    using std::chrono::seconds;
    backlog.churns = churns == 0 ? 0 : backlog.churns;
    if (churned == seen && backlog.churns++ == 0) {
        backlog.first_churn = seen;
    }
    StalledPartition partition{
        place.first, place.second,
        backlog.committed < 0 ? std::nullopt : std::optional(backlog.committed),
        std::max(floor<seconds>(seen - backlog.unchanged_since), crash_loop(backlog))};
    lag.age = std::max(lag.age, floor<seconds>(seen - backlog.ends.front().first_seen));
    lag.stalled = std::max(lag.stalled, partition.stalled);
    if (partition.stalled >= kStalledAfter) {
        lag.stalls.push_back(partition);
    }
    partition.stalled = floor<seconds>(seen - backlog.unassigned_since.value_or(seen));
    if (partition.stalled >= 1min) {
        lag.unassigned.push_back(std::move(partition));
    }
}

void LagTracker::Tracked::measure_backlogs(const Group& group, GroupLag& lag,
                                           const TailReader& read_tail) {
    auto before = std::exchange(backlogs, {});
    const bool is_rebalancing = !group.members.empty() && group.state != "Stable";
    std::set<std::string_view> assigned_topics;
    for (const auto& partition : group.partitions) {
        if (!partition.member.empty()) {
            assigned_topics.insert(partition.topic);
        }
    }
    for (const auto& partition : group.partitions) {
        const std::pair key(partition.topic, partition.partition);
        const auto behind = lag_of(partition);
        if (behind.unknown) {
            backlogs.insert(before.extract(key));
        }
        // A share group has no offset until its first fetch, and then usually starts at the end.
        const bool is_left_out = partition.member.empty() && !is_rebalancing &&
                                 assigned_topics.contains(partition.topic);
        const bool is_first =
            group.type != kafka::GroupType::share &&
            (awaits_first_commit(partition) || (is_left_out && is_unread(partition)));
        if (!is_first && is_unread(partition)) {
            lag.uncommitted_partitions += before.contains(key) ? 0 : 1;
            continue;
        }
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
            backlog = {.committed = committed,
                       .unchanged_since = seen,
                       .ends = std::move(backlog.ends),
                       .was_assigned = backlog.was_assigned};
        }
        // A stable group without it has dropped the topic.
        backlog.was_assigned = !partition.member.empty() ||
                               (backlog.was_assigned && (is_rebalancing || group.members.empty()));
        backlog.unassigned_since =
            is_left_out ? std::optional(backlog.unassigned_since.value_or(seen)) : std::nullopt;
        const auto position = std::max(backlog.committed, partition.start.value_or(0));
        const bool has_records =
            partition.share_lag || backlog.has_records(partition, position, read_tail);
        if (!has_records || (partition.member.empty() && !is_rebalancing)) {
            backlog.unchanged_since = seen;
        }
        if (!has_records) {
            backlog.ends.clear();
            backlog.churns = 0;
            continue;
        }
        backlog.advance(position, {seen, *partition.end});
        count_backlog(key, backlog, lag);
    }
    // A partition without a commit may not be listed while it has no member, and a consumer that
    // fails on its first record causes one rebalance after another.
    for (auto& [key, backlog] : before) {
        if ((is_rebalancing || (group.members.empty() && churns > 0)) && backlog.committed < 0 &&
            !backlog.ends.empty()) {
            ++lag.uncommitted_partitions;
            backlog.unchanged_since = is_rebalancing ? backlog.unchanged_since : seen;
            backlog.unassigned_since.reset();
            count_backlog(key, backlogs[key] = std::move(backlog), lag);
        }
    }
    keep_longest(lag.stalls);
    keep_longest(lag.unassigned);
    if (churns >= kLeastChurns) {
        lag.rebalances = reason.empty() ? "its members keep changing" : reason;
    }
}

std::vector<GroupLag> LagTracker::update(const std::vector<Group>& groups, SteadyTime now,
                                         const TailReader& read_tail,
                                         const Rebalances& rebalances) {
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
        const auto logged = rebalances.find(group.name);
        tracked.note_churn(group, logged == rebalances.end() ? nullptr : &logged->second);
        tracked.measure_backlogs(group, lag, read_tail);
        if (lag.records) {
            extend_trend(tracked.trend, {now, *lag.records});
        }
        lag.trend = tracked.trend;
        all.push_back(std::move(lag));
    }
    return all;
}

}  // namespace ballast::coordinator
