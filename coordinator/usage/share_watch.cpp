#include "coordinator/usage/share_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "common/base/units.hpp"
#include "common/base/utf8.hpp"
#include "coordinator/usage/group_findings.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::minutes kShareLossShows{10};

}  // namespace

std::optional<std::string> ShareWatch::update(const std::vector<Group>& groups,
                                              const std::optional<ShareAcknowledgments>& counts,
                                              SteadyTime now) {
    constexpr std::size_t kComparedIntervals = 4;
    const auto before = std::exchange(offsets_, {});
    Interval interval{.counts = counts.value_or(ShareAcknowledgments())};
    for (const auto& group : groups) {
        if (group.type != kafka::GroupType::share || group.members.empty()) {
            continue;  // Only a reset moves the offsets of an empty group.
        }
        for (const auto& partition : group.partitions) {
            if (!partition.committed) {
                continue;
            }
            const std::tuple key(group.name, partition.topic, partition.partition);
            const auto position = offsets_[key] = *partition.committed;
            if (const auto known = before.find(key); known != before.end()) {
                const auto from = std::max(known->second, partition.start.value_or(0));
                interval.advances[group.name] += std::max<std::int64_t>(position - from, 0);
            }
        }
    }
    if (!counts || (!intervals_.empty() && intervals_.back().counts.jvms != counts->jvms)) {
        intervals_.clear();
    }
    if (!counts) {
        return std::nullopt;
    }
    intervals_.push_back(std::move(interval));
    if (intervals_.size() > kComparedIntervals) {
        intervals_.pop_front();
    }
    if (intervals_.size() < kComparedIntervals) {
        return std::nullopt;
    }
    // An offset shows an acknowledgment late, so those of one more interval count. Transaction
    // markers take up to half of the offsets, and nobody acknowledges them.
    const auto finished = counts->finished - intervals_.front().counts.finished;
    const auto released = counts->released - intervals_.front().counts.released;
    std::map<std::string, std::int64_t> advances;
    for (const auto& recent : intervals_ | std::views::drop(2)) {
        for (const auto& [group, offsets] : recent.advances) {
            advances[group] += offsets;
        }
    }
    std::vector<std::string> losers;
    for (const auto& [group, offsets] : advances) {
        if (const auto unexplained = offsets - 2 * finished;
            unexplained > 0 && released > unexplained) {
            losers.push_back(group);
        }
    }
    if (losers.empty()) {
        return std::nullopt;
    }
    const bool is_new = !loss_ || now - loss_->seen > kShareLossShows;
    loss_ = Loss{std::move(losers), now};
    return is_new ? std::optional(notices(now).front().message) : std::nullopt;
}

std::vector<Notice> ShareWatch::notices(SteadyTime now) const {
    constexpr std::size_t kLongestName = 255;
    std::vector<Notice> found;
    if (!loss_ || now - loss_->seen > kShareLossShows) {
        return found;
    }
    for (const auto& group : loss_->groups) {
        found.push_back(
            {.code = "SHARE_GROUP_DISCARDS_RECORDS",
             .message = fmt::format(
                 "the share group {:?} advances past records that no consumer has accepted, while "
                 "consumers keep releasing records; Kafka gives those up after their last delivery",
                 utf8_prefix(valid_utf8(group), kLongestName)),
             .next_step = fmt::format(
                 "stop its consumers until they can process records again, and read their logs. "
                 "The records are still in the topic, so `ballast group reset {} --topic TOPIC "
                 "--to-datetime TIME` can deliver them "
                 "again. This finding ends {} after the last loss",
                 group_argument(group), format_duration(kShareLossShows)),
             .application = Application{{}, {group}}});
    }
    limit_group_findings(found, "share groups discard records");
    return found;
}

}  // namespace ballast::coordinator
