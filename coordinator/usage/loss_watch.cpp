#include "coordinator/usage/loss_watch.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/plural.hpp"
#include "common/base/units.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/usage/group_findings.hpp"

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;

constexpr auto kLossShows = 1h;

// Kafka Streams deletes these records itself, as soon as it has committed them.
bool is_purged_by_reader(const std::string& topic) {
    return topic.ends_with("-repartition");
}

std::vector<std::string> names_of(const std::set<std::pair<std::string, std::int32_t>>& places) {
    std::vector<std::string> names;
    for (const auto& [topic, partition] : places) {
        names.push_back(fmt::format("{}-{}", topic, partition));
    }
    return names;
}

std::string in_partitions(const std::vector<std::string>& names) {
    return (names.size() == kMostNamed ? "at least " : "") + words({names, names.size()});
}

std::string retention_advice(const std::string& group, const std::string& topic) {
    return fmt::format(
        "make the consumers faster or start them (see `ballast group describe {}`), or keep the "
        "records longer with `ballast topic alter {} --config retention.ms=TIME`, and "
        "retention.bytes if that is set",
        group_argument(group), topic);
}

std::string loss_advice(const std::string& group, const std::string& topic,
                        const std::set<std::string>& expired_early) {
    return expired_early.contains(topic)
               ? "the producer's timestamps are too old, so faster consumers do not help; follow "
                 "the finding RECORDS_EXPIRE_ON_ARRIVAL"
               : "unless somebody has truncated the topic, " + retention_advice(group, topic);
}

}  // namespace

void LossWatch::Watched::lose(const Place& place, std::int64_t records, bool is_news,
                              SteadyTime now) {
    auto& total = loss ? *loss : loss.emplace(Loss{.first = now});
    total.records += records;
    total.untold += is_news ? records : 0;
    total.last = now;
    if (total.partitions.size() < kMostNamed) {
        total.partitions.insert(place);
    }
}

// Once retention is at work, the log start follows the log end. So the distance to it shrinks as
// fast as the lag grows, although in steps of a segment.
void LossWatch::Watched::weigh_risk(const Place& place, Position& position, std::int64_t end,
                                    SteadyTime now) {
    const Sample sample{now, end - position.committed};
    if (now - position.newer.at >= 15min) {
        position.older = std::exchange(position.newer, sample);
    }
    const auto headroom = position.committed - position.start;
    const auto growth = sample.lag - position.older.lag;
    if (!position.is_deleting || headroom < 0 || 3 * headroom > sample.lag || growth <= 0 ||
        now - position.older.at < 1min) {
        return;
    }
    const auto left = std::chrono::duration<double>(now - position.older.at) *
                      static_cast<double>(headroom) / static_cast<double>(growth);
    if (left < std::chrono::days{2} && (!risk || left < risk->left)) {
        risk = Risk{place, headroom, std::chrono::floor<std::chrono::seconds>(left)};
    }
}

void LossWatch::follow(const Group& group, Watched& watched, const Reading& reading) {
    const bool is_known = watched.has_offsets;
    // A live consumer commits a new offset right after its jump, so only the broker has seen that.
    const bool has_jumped = is_known && reading.out_of_range >= watched.seen - 5s;
    auto before = std::exchange(watched.positions, {});
    followed_ -= before.size();
    watched.seen = reading.now;
    watched.has_members = !group.members.empty();
    watched.has_offsets = false;
    watched.risk.reset();
    for (const auto& partition : group.partitions) {
        const Place place(partition.topic, partition.partition);
        const auto known = before.find(place);
        watched.has_offsets = watched.has_offsets || partition.committed;
        if (!partition.start || !partition.end || !partition.problem.empty()) {
            followed_ += watched.positions.insert(before.extract(place)).inserted ? 1U : 0U;
            continue;
        }
        const auto start = *partition.start;
        const auto committed = partition.committed.value_or(*partition.end);
        if (is_purged_by_reader(partition.topic) ||
            (known == before.end() &&
             (followed_ + before.size() >= kMostPartitions || committed >= *partition.end))) {
            continue;
        }
        const Sample first{reading.now, *partition.end - committed};
        // A log start goes back only if the topic is created again.
        auto position = known != before.end() && known->second.start <= start
                            ? known->second
                            : Position{committed, committed, false, first, first};
        const bool was_past = position.start - position.committed > kMostTrailingMarkers;
        const auto lost = committed < start
                              ? start - (was_past ? std::max(position.start, committed) : committed)
                          : has_jumped && committed < *partition.end
                              ? start - std::max(position.start, position.committed)
                              : 0;
        if (lost > (was_past ? 0 : kMostTrailingMarkers)) {
            watched.lose(place, lost, is_known || watched.has_members, reading.now);
        }
        position.is_deleting =
            position.is_deleting || (known != before.end() && start > position.start);
        position.committed = committed;
        position.start = start;
        if (committed - start < *partition.end - committed) {
            watched.weigh_risk(place, position, *partition.end, reading.now);
            watched.positions.emplace(place, position);
            ++followed_;
        }
    }
}

// A group that nobody runs any more loses records until its offsets expire, and gets one event.
void LossWatch::tell_loss(const std::string& name, Watched& watched, SteadyTime now) {
    auto& loss = *watched.loss;
    if (loss.untold == 0 || events_.size() >= kMostEvents ||
        (loss.told && (!watched.has_members || now - *loss.told < kLossShows))) {
        return;
    }
    events_.push_back(fmt::format("{} lost about {} in {}: they were deleted before it read them",
                                  the_group(name), counted(loss.untold, "record"),
                                  in_partitions(names_of(loss.partitions))));
    loss.untold = 0;
    loss.told = now;
}

// A group is missing for a moment when its coordinator moves.
void LossWatch::forget_groups(const Reading& reading) {
    std::erase_if(groups_, [&](const auto& entry) {
        const auto& [name, watched] = entry;
        if (reading.now - watched.seen < (reading.is_complete ? 1min : 60min)) {
            return false;
        }
        if (reading.is_complete && watched.has_offsets && events_.size() < kMostEvents) {
            events_.push_back(fmt::format(
                "the offsets of {} are gone: they have expired (offsets.retention.minutes), or the "
                "group or its topics were deleted. Its consumers start at their auto.offset.reset",
                the_group(name)));
        }
        followed_ -= watched.positions.size();
        return true;
    });
}

void LossWatch::update(const std::vector<Group>& groups, const Reading& reading) {
    for (const auto& group : groups) {
        if (groups_.size() >= kMostGroups && !groups_.contains(group.name)) {
            continue;
        }
        auto& watched = groups_[group.name];
        follow(group, watched, reading);
        if (watched.loss) {
            tell_loss(group.name, watched, reading.now);
        }
        if (watched.loss && reading.now - watched.loss->last > kLossShows &&
            std::ranges::none_of(group.partitions, has_missed_records)) {
            watched.loss.reset();
        }
    }
    forget_groups(reading);
}

std::vector<Notice> LossWatch::notices(SteadyTime now,
                                       const std::set<std::string>& expired_early) const {
    std::vector<Notice> losses;
    std::vector<Notice> risks;
    const auto ago = [&](SteadyTime then) {
        return format_duration(std::chrono::floor<std::chrono::seconds>(now - then));
    };
    for (const bool has_members : {true, false}) {
        for (const auto& [name, watched] : groups_) {
            if (watched.has_members != has_members) {
                continue;
            }
            if (const auto& loss = watched.loss) {
                std::set<std::string> topics;
                for (const auto& [topic, partition] : loss->partitions) {
                    topics.insert(topic);
                }
                auto partitions = names_of(loss->partitions);
                losses.push_back(
                    {.code = "CONSUMER_GROUP_LOST_RECORDS",
                     .message = fmt::format("{} has lost about {} in {}, which were deleted before "
                                            "it read them; the last loss was seen {} ago",
                                            the_group(name), counted(loss->records, "record"),
                                            in_partitions(partitions), ago(loss->last)),
                     .next_step = loss_advice(name, *topics.begin(), expired_early) +
                                  ". With auto.offset.reset=latest, a consumer also skips the "
                                  "records that remain",
                     .application = Application{{topics.begin(), topics.end()}, {name}},
                     .partitions = std::move(partitions)});
            } else if (const auto& risk = watched.risk) {
                auto partitions = names_of({risk->place});
                risks.push_back(
                    {.code = "CONSUMER_GROUP_NEAR_RETENTION",
                     .message = fmt::format(
                         "{} keeps falling behind in {}, and is only {} ahead of the oldest one; "
                         "at "
                         "this rate, retention deletes unread records within {}",
                         the_group(name), partitions.front(), counted(risk->headroom, "record"),
                         format_duration(std::chrono::ceil<std::chrono::minutes>(risk->left + 1s))),
                     .next_step = retention_advice(name, risk->place.first),
                     .application = Application{{risk->place.first}, {name}},
                     .partitions = std::move(partitions)});
            }
        }
    }
    limit_group_findings(losses, "groups have lost records");
    limit_group_findings(risks, "groups are about to lose records");
    std::ranges::move(risks, std::back_inserter(losses));
    return losses;
}

}  // namespace ballast::coordinator
