#include "coordinator/mirror/mirror_survey.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/mirror/maker_settings.hpp"

namespace ballast::mirror {

Result<NamePattern> NamePattern::parse(const std::string& text, const char* option) {
    static const boost::regex kComma(R"(\s*,\s*(?![^{]*\}))");
    NamePattern parsed;
    parsed.pattern_.assign(boost::regex_replace(text, kComma, "|"), boost::regex::no_except);
    if (parsed.pattern_.status() != 0) {
        return fail(ErrorKind::invalid,
                    fmt::format("{} must be a regular expression, such as 'orders.*,payments', or "
                                "'.*' for all",
                                option));
    }
    return parsed;
}

bool NamePattern::matches(const std::string& name) const {
    try {
        return boost::regex_match(name, pattern_);
    } catch (const std::runtime_error&) {  // Boost gives up on a match that takes too long.
        return false;
    }
}

Result<MovedGroups> read_moved_groups(MirrorCluster& source, const std::string& pattern,
                                      const std::set<std::string>& topics) {
    TRY(const auto wanted, NamePattern::parse(pattern, "--groups"));
    TRY(auto groups, source.groups());
    MovedGroups moved;
    for (auto& group : groups) {
        moved.all_names.insert(group.name);
        bool reads_one = false;
        for (const auto& partition : group.partitions) {
            moved.read_topics.insert(partition.topic);
            reads_one = reads_one || topics.contains(partition.topic);
        }
        if (!reads_one || !wanted.matches(group.name)) {
            continue;
        }
        if (group.type == kafka::GroupType::share) {
            moved.share_groups.insert(group.name);
        }
        moved.groups.push_back(std::move(group));
    }
    return moved;
}

std::vector<MirrorState> read_other_mirrors(MirrorCluster& target, const std::string& name) {
    std::vector<std::string> names;
    for (const auto& [topic, unused] : target.topics()) {
        if (const auto other = mirror_of(topic); other && *other != name) {
            names.push_back(*other);
        }
    }
    std::vector<MirrorState> others;
    for (const auto& other : names) {
        if (auto state = MirrorStore(other).load(target)) {
            others.push_back(std::move(*state));
        }
    }
    return others;
}

const kafka::Topic* copy_of(const MirrorState& state, const MirrorCluster& target,
                            const std::string& id) {
    const auto topic = state.topics.find(id);
    const auto* const copy =
        topic == state.topics.end() ? nullptr : target.find(topic->second.name);
    return copy != nullptr && id_of(*copy) == id ? copy : nullptr;
}

bool is_repartition_topic(std::string_view topic) {
    return topic.ends_with("-repartition") || topic.ends_with("-subscription-registration-topic") ||
           topic.ends_with("-subscription-response-topic");
}

Result<void> MirrorSurvey::compare_topics() {
    TRY(const auto pattern, NamePattern::parse(state.definition.topics, "--topics"));
    std::set<std::string> known;
    for (const auto& [id, topic] : state.topics) {
        known.insert(topic.name);
        const auto* const original = source.find(topic.name);
        const auto* const copy = target.find(topic.name);
        if (original == nullptr) {
            problems.push_back(
                {kRecordsLost,
                 "these topics were deleted on the source, or its login may no longer see them",
                 topic.name});
        } else if ((!topic.source_id.empty() && id_of(*original) != topic.source_id) ||
                   std::ssize(original->partitions) < topic.partitions) {
            problems.push_back({kTopicRecreated,
                                "these topics were recreated on the source, so they are no longer "
                                "copied, and their copies may end with some of the new records",
                                topic.name});
        } else if (copy == nullptr || id_of(*copy) != id) {
            problems.push_back({kNotCopied,
                                "these topics were deleted or replaced on the target, or the "
                                "mirror's user may not see them",
                                topic.name});
        } else {
            topics[id] = topic;
            if (std::ssize(original->partitions) > topic.partitions) {
                problems.push_back({kNotCopied, "these topics have new partitions", topic.name});
            }
            continue;
        }
        dropped.insert(id);
    }
    for (const auto& [name, topic] : source.topics()) {
        if (known.contains(name) || kafka::is_internal(topic) || !pattern.matches(name)) {
            continue;
        }
        if (can_be_mirrored(name)) {
            problems.push_back({kNotCopied, "these topics are new", name});
        } else {
            reserved.push_back(name);
        }
    }
    return {};
}

// The order of the requests is the one that CopiedPartition needs.
Result<void> MirrorSurvey::take_samples(const CompactedTopic& offsets) {
    std::vector<std::string> names;
    std::vector<PartitionName> all;
    for (const auto& [id, topic] : topics) {
        names.push_back(topic.name);
        std::ranges::move(partitions_of(topic.name, topic.partitions), std::back_inserter(all));
    }
    TRY(const auto target_ends, target.offsets(all, kafka::kLatestOffset));
    TRY(const auto target_starts, target.offsets(all, kafka::kEarliestOffset));
    TRY(const auto written_ends, source.offsets(all, kLogEndOffset));
    TRY(const auto starts, source.offsets(all, kafka::kEarliestOffset));
    TRY(const auto stable, source.offsets(all, kStableOffset));
    TRY(const auto ends, source.offsets(all, kafka::kLatestOffset));
    auto keys = cleanup_keys();
    keys.insert(keys.end(), {kTieredKey, kMinIsrKey});
    TRY(auto originals, source.settings(names, keys));
    TRY(auto copies, target.settings(names, keys));
    for (const auto& [id, topic] : topics) {
        auto& sample = samples[id] = {.source = cleanup_of(originals[topic.name]),
                                      .target = cleanup_of(copies[topic.name]),
                                      .is_repartition = is_repartition_topic(topic.name)};
        const auto min_isr = parse_integer(originals[topic.name].value(kMinIsrKey)).value_or(1);
        for (const auto& name : partitions_of(topic.name, topic.partitions)) {
            const auto& replicas = source.find(topic.name)->partitions[sample.partitions.size()];
            if (std::ssize(replicas.isr) <
                std::min<std::int64_t>(min_isr, std::ssize(replicas.replicas))) {
                under_min_isr_.insert(name);
            }
            // A position without progress is that of an earlier topic of this name.
            sample.partitions.push_back(
                {.last_copied =
                     state.progress.contains(id)
                         ? last_copied(offsets.values(), position_key(name.first, name.second))
                         : std::nullopt,
                 .target_start = target_starts.at(name),
                 .target_end = target_ends.at(name),
                 .start = starts.at(name),
                 .stable = stable.at(name),
                 .end = ends.at(name),
                 .written_end = written_ends.at(name)});
        }
    }
    return {};
}

// Only a reading before a deletion can tell that the records were old. Without an answer, the
// earlier one holds, and the deletion of later records counts as a loss.
void MirrorSurvey::find_expiring_records(RemoteSearches* searches) {
    constexpr Millis kMinute = 60'000;
    constexpr Millis kRemoteInterval = 5 * kMinute;
    constexpr std::size_t kRemoteInReading = 3 * kafka::kMostRemoteReads;
    PartitionOffsets times;
    std::map<PartitionName, PartitionSample*> wanted;
    std::multimap<Millis, std::pair<PartitionName, Millis>> remote;  // The key is when it is due.
    for (auto& [id, topic] : samples) {
        const auto earlier = state.progress.find(id);
        for (const auto& name : partitions_of(topics[id].name, topics[id].partitions)) {
            const auto number = static_cast<std::size_t>(name.second);
            auto& sample = topic.partitions[number];
            const auto first = topic.source.compacts ? 0 : sample.last_copied.value_or(-1) + 1;
            if (topic.source.ms >= began || std::max(first, sample.start) >= sample.stable) {
                continue;
            }
            wanted[name] = &sample;
            if (earlier != state.progress.end() && number < earlier->second.partitions.size()) {
                sample.expiring = earlier->second.partitions[number].expiring;
            }
            if (const auto time = began + kMinute - topic.source.ms;
                !source.is_tiered(name.first)) {
                times[name] = time;
            } else if (searches != nullptr) {
                remote.emplace((*searches)[name], std::pair(name, time));
            }
        }
    }
    // An answer must last until the partition has its next turn, even with one reading a minute.
    const auto ahead =
        kRemoteInterval + kMinute * static_cast<Millis>(remote.size() / kRemoteInReading);
    const auto most = times.size() + kRemoteInReading;
    for (const auto& [due, search] : remote) {
        if (due <= began && times.size() < most) {
            times[search.first] = search.second + ahead;
            (*searches)[search.first] = began + kMinute;
        }
    }
    for (const auto& [name, offset] : source.available_offsets(times)) {
        wanted[name]->expiring = offset < 0 ? wanted[name]->end : offset;
        if (searches != nullptr && source.is_tiered(name.first)) {
            (*searches)[name] = began + kRemoteInterval;
        }
    }
}

const History& MirrorSurvey::history_of(const std::string& id) const {
    static const History kNone;
    const auto history = state.history.find(id);
    return history == state.history.end() || !state.progress.at(id).doubt.empty() ? kNone
                                                                                  : history->second;
}

CopiedPartition MirrorSurvey::logs_of(const SurveyedPartition& partition) {
    const auto& sample = *partition.sample;
    const auto floor_of = [history = &history_of(partition.id),
                           number = partition.name.second](std::int64_t offset) {
        return bounds_of(*history, static_cast<std::size_t>(number), offset).floor;
    };
    return {.last_copied = sample.last_copied,
            .target = target.log_of(partition.name, sample.target_start, sample.target_end),
            .source = source.log_of(partition.name, sample.start, sample.stable),
            .is_compacted = partition.topic->target.compacts || partition.topic->source.compacts ||
                            !state.progress.at(partition.id).doubt.empty(),
            .floor_of = floor_of};
}

// Aborted records and transaction markers are never copied, so they are passed over here.
Result<void> MirrorSurvey::find_oldest_records(bool is_thorough) {
    constexpr std::size_t kMostPartitions = 200;
    constexpr std::int64_t kLocalTail = 1000;  // The last offsets are taken to be on the broker.
    std::vector<std::tuple<bool, std::int64_t, PartitionName>> waiting;
    for (const auto& [name, partition] : partitions) {
        if (const auto lead = partition.progress->done - partition.sample->stable; lead < 0) {
            waiting.emplace_back(partition.progress->waits_since == began, lead, name);
        }
    }
    std::ranges::sort(waiting);
    PartitionOffsets from;
    std::size_t remote_reads = 0;
    for (const auto& [has_moved, lead, name] : waiting) {
        const bool may_be_remote = source.is_tiered(name.first) && -lead > kLocalTail;
        if (is_thorough || (from.size() < kMostPartitions &&
                            (!may_be_remote || remote_reads++ < kafka::kMostRemoteReads))) {
            from[name] = partitions.at(name).progress->done;
        }
    }
    source.prefetch(from);
    for (const auto& [name, done] : from) {
        const auto& partition = partitions.at(name);
        const auto found = first_record(logs_of(partition).source, done);
        // The lag then remains an upper bound.
        if (!found && is_unreadable(found.error())) {
            continue;
        }
        if (!found) {
            return is_thorough ? std::unexpected(found.error()) : Result<void>();
        }
        const auto& oldest = *found;
        auto& progress = *partition.progress;
        progress.done = oldest ? oldest->offset : partition.sample->stable;
        if (progress.done >= partition.sample->end) {
            progress.waits_since = progress.behind_since = 0;
        }
        if (oldest && oldest->timestamp >= 0) {
            seconds = std::max(seconds, (began - oldest->timestamp) / 1000);
        }
    }
    return {};
}

// Under min ISR, a leader still acknowledges writes with acks=1, but hides them from consumers.
// Otherwise records wait for their replicas only briefly, which matters to a cutover alone.
void MirrorSurvey::find_unreplicated_records(bool is_thorough) {
    for (const auto& [name, partition] : partitions) {
        const auto hidden = partition.sample->written_end - partition.sample->end;
        if (hidden > 0 && (is_thorough || under_min_isr_.contains(name))) {
            records += hidden;
            unreplicated.push_back(to_string(name));
            problems.push_back(
                {kUnreplicated,
                 "the source has records that cannot be read until enough of its "
                 "replicas are in sync, in",
                 name.first, fmt::format("{} ({})", to_string(name), counted(hidden, "record"))});
        }
    }
}

void MirrorSurvey::sum_up() {
    std::multimap<Millis, std::string> waiting;
    for (const auto& [name, partition] : partitions) {
        if (partition.progress->done < partition.sample->end) {
            records += partition.sample->end - partition.progress->done;
            waiting.emplace(partition.progress->waits_since, to_string(name));
        }
        if (partition.sample->stable < partition.sample->end) {
            in_transaction.push_back(to_string(name));
        }
    }
    for (const auto& [since, name] : waiting) {
        stalled_seconds = std::max(stalled_seconds, (began - since) / 1000);
        behind.push_back(name);
    }
    seconds = std::max(seconds, stalled_seconds);
    for (const auto& [id, topic] : state.topics) {
        const auto progress = state.progress.find(id);
        if (progress != state.progress.end() && progress->second.deleted > 0) {
            problems.push_back(
                {kRecordsLost, "these copies may be incomplete", topic.name,
                 fmt::format("{} (the source has deleted up to {} before they were copied)",
                             topic.name, counted(progress->second.deleted, "record"))});
        }
        if (progress != state.progress.end() && !progress->second.doubt.empty()) {
            problems.push_back({kCopyIncomplete, "these copies may differ from the source",
                                topic.name,
                                fmt::format("{} ({})", topic.name, progress->second.doubt)});
        }
    }
}

Result<void> MirrorSurvey::measure(CompactedTopic& offsets, bool is_thorough,
                                   RemoteSearches* searches) {
    began = target.now();
    TRY_VOID(source.read_topics({.all = true, .names = {}}));
    TRY_VOID(target.read_topics({.all = true, .names = {}}));
    TRY_VOID(compare_topics());
    TRY_VOID(offsets.refresh(target));
    TRY_VOID(take_samples(offsets));
    find_expiring_records(searches);
    const ReadingTimes times{state.reading.measured, began, target.now()};
    for (const auto& [id, sample] : samples) {
        auto& progress = state.progress[id];
        advance_progress(progress, sample, state.history[id], times);
        for (const auto& name : partitions_of(topics[id].name, topics[id].partitions)) {
            const auto number = static_cast<std::size_t>(name.second);
            partitions[name] = {name, id, &sample, &sample.partitions[number],
                                &progress.partitions[number]};
        }
    }
    for (const auto& id : dropped) {
        if (const auto progress = state.progress.find(id); progress != state.progress.end()) {
            suspend_progress(progress->second, times);
        }
    }
    TRY_VOID(find_oldest_records(is_thorough));
    find_unreplicated_records(is_thorough);
    sum_up();
    return {};
}

// Kafka reports no start offset before a share group's first acknowledgement in a partition, nor
// while its share coordinator fails. An earlier position is safe, and so is that of an empty log.
// It omits a partition that was added while the group had no members.
void MirrorSurvey::complete_start_offsets(Group& group) const {
    std::map<std::string, std::set<std::int32_t>> told;
    for (const auto& one : group.partitions) {
        told[one.topic].insert(one.partition);
    }
    for (const auto& [topic, numbers] : told) {
        for (std::int32_t number = 0; partitions.contains({topic, number}); ++number) {
            if (!numbers.contains(number)) {
                group.partitions.push_back({.topic = topic, .partition = number});
            }
        }
    }
    const auto known = state.groups.find(group.name);
    auto stored = known == state.groups.end() ? GroupPositions::mapped_type() : known->second;
    for (auto& one : group.partitions) {
        const auto found = partitions.find({one.topic, one.partition});
        if (one.committed || found == partitions.end()) {
            continue;
        }
        const auto& partition = found->second;
        if (const auto& earlier = stored[partition.id]; earlier.contains(one.partition)) {
            one.committed = earlier.at(one.partition).source;
        } else if (partition.sample->start >= partition.sample->stable) {
            one.committed = partition.sample->stable;
        }
    }
}

Result<MovedGroups> MirrorSurvey::read_groups() {
    std::set<std::string> names;
    for (const auto& [id, topic] : state.topics) {
        names.insert(topic.name);
    }
    TRY(auto moved, read_moved_groups(source, state.definition.groups, names));
    TRY(const auto wanted, NamePattern::parse(state.definition.groups, "--groups"));
    for (auto& group : moved.groups) {
        if (group.type == kafka::GroupType::share) {
            complete_start_offsets(group);
        }
    }
    // Kafka deletes the offsets with their topic, but the groups can still read its copy.
    for (const auto& [name, positions] : state.groups) {
        const bool reads_dropped = std::ranges::any_of(
            positions, [&](const auto& entry) { return dropped.contains(entry.first); });
        if (reads_dropped && wanted.matches(name) &&
            std::ranges::count(moved.groups, name, &Group::name) == 0) {
            moved.groups.emplace_back().name = name;
            if (state.share_groups.contains(name)) {
                moved.share_groups.insert(name);
            }
        }
    }
    return moved;
}

}  // namespace ballast::mirror
