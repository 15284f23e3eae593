#include "coordinator/usage/offset_watch.hpp"

#include <fmt/format.h>

#include <set>

#include "coordinator/plan/finding.hpp"
#include "coordinator/usage/group_findings.hpp"

namespace ballast::coordinator {

std::vector<std::string> OffsetWatch::update(const std::vector<Group>& groups, SteadyTime now) {
    constexpr std::size_t kMostWatched = 1000;
    std::vector<std::string> events;
    for (const auto& group : groups) {
        auto known = groups_.extract(group.name);
        const auto before = known ? std::move(known.mapped()) : Watched();
        Watched watched{.seen = now, .is_told = before.is_told};
        for (const auto& partition : group.partitions) {
            const bool is_past = partition.end && partition.committed > partition.end;
            const auto earlier = before.partitions.find({partition.topic, partition.partition});
            const bool stays = earlier != before.partitions.end() &&
                               partition.committed == earlier->second.committed;
            if ((is_past || stays) && watched.partitions.size() < kMostNamed) {
                auto excess =
                    stays ? earlier->second : Excess{*partition.committed, *partition.end};
                excess.readings += is_past ? 1 : 0;
                watched.partitions[{partition.topic, partition.partition}] = excess;
            }
        }
        if (watched.partitions.empty() || groups_.size() >= kMostWatched) {
            continue;
        }
        if (const auto notice = notice_of(group.name, watched);
            notice && events.size() < kMostGroupFindings && !std::exchange(watched.is_told, true)) {
            events.push_back(notice->message);
        }
        groups_[group.name] = std::move(watched);
    }
    // A group is missing for a while when its coordinator restarts.
    std::erase_if(groups_,
                  [&](const auto& one) { return now - one.second.seen > std::chrono::minutes{5}; });
    return events;
}

// A new leader's high watermark can lag for a moment, so one reading is no proof.
std::optional<Notice> OffsetWatch::notice_of(const std::string& group, const Watched& watched) {
    Notice notice{.code = "CONSUMER_OFFSET_PAST_END"};
    std::set<std::string> topics;
    for (const auto& [place, excess] : watched.partitions) {
        if (excess.readings < 2) {
            continue;
        }
        topics.insert(place.first);
        notice.partitions.push_back(fmt::format("{}-{}", place.first, place.second));
        if (notice.message.empty()) {
            notice.message = fmt::format(
                "{} has committed offset {} in {}, whose log ended at {}; a consumer that starts "
                "there skips the records below that offset",
                the_group(group), excess.committed, notice.partitions.back(), excess.end);
            notice.next_step = fmt::format(
                "stop its consumers. If the topic was created again, run `ballast group reset {0} "
                "--topic {1} --to-earliest`. If the log has lost its end, or the offset came from "
                "another cluster, choose the position with --to-offset",
                group_argument(group), place.first);
        }
    }
    notice.application = {.topics = {topics.begin(), topics.end()}, .groups = {group}};
    return topics.empty() ? std::nullopt : std::optional(std::move(notice));
}

std::vector<Notice> OffsetWatch::notices() const {
    std::vector<Notice> found;
    for (const auto& [group, watched] : groups_) {
        if (auto notice = notice_of(group, watched)) {
            found.push_back(*std::move(notice));
        }
    }
    limit_group_findings(found, "groups have offsets past the end");
    return found;
}

}  // namespace ballast::coordinator
