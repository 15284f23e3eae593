#include "coordinator/mirror/mirror_survey.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/kafka/list_offsets.hpp"
#include "coordinator/mirror/maker_settings.hpp"
#include "coordinator/mirror/mirror_report.hpp"

namespace ballast::mirror {
namespace {

void forget_partition(GroupPositions& groups, const std::string& id, std::int32_t number) {
    for (auto& [group, topics] : groups) {
        const auto topic = topics.find(id);
        if (topic != topics.end() && topic->second.erase(number) > 0 && topic->second.empty()) {
            topics.erase(topic);
        }
    }
}

}  // namespace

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

Result<void> MirrorSurvey::compare_topics() {
    TRY(const auto pattern, NamePattern::parse(state_.definition.topics, "--topics"));
    std::vector<std::string> recreated;
    std::vector<std::string> deleted;
    std::vector<std::string> replaced;
    std::vector<std::string> grown;
    std::set<std::string> known;
    for (const auto& [id, topic] : state_.topics) {
        known.insert(topic.name);
        const auto* const original = source_.find(topic.name);
        const auto* const copy = target_.find(topic.name);
        if (original == nullptr) {
            deleted.push_back(topic.name);
        } else if ((!topic.source_id.empty() && id_of(*original) != topic.source_id) ||
                   std::ssize(original->partitions) < topic.partitions) {
            recreated.push_back(topic.name);
        } else if (copy == nullptr || id_of(*copy) != id) {
            replaced.push_back(topic.name);
        } else {
            topics[id] = topic;
            if (std::ssize(original->partitions) > topic.partitions) {
                grown.push_back(topic.name);
            }
            continue;
        }
        dropped.insert(id);
    }
    std::vector<std::string> added;
    for (const auto& [name, topic] : source_.topics()) {
        if (!known.contains(name) && !kafka::is_internal(topic) && pattern.matches(name)) {
            (can_be_mirrored(name) ? added : reserved).push_back(name);
        }
    }
    add_problem(
        problems, kTopicRecreated,
        "these topics were recreated on the source, so they are no longer copied, and their "
        "copies may end with some of the new records",
        recreated);
    add_problem(problems, kRecordsLost,
                "these topics were deleted on the source, or its login may no longer see them",
                deleted);
    add_problem(problems, kNotCopied,
                "these topics were deleted or replaced on the target, or the mirror's user may not "
                "see them",
                replaced);
    add_problem(problems, kNotCopied, "these topics have new partitions", grown);
    add_problem(problems, kNotCopied, "these topics are new", added);
    return {};
}

// The order of the requests is the one that CopiedPartition needs.
Result<void> MirrorSurvey::take_samples(const CompactedTopic& offsets) {
    std::vector<PartitionName> all;
    for (const auto& [id, topic] : topics) {
        std::ranges::move(partitions_of(topic.name, topic.partitions), std::back_inserter(all));
    }
    TRY(const auto target_ends, target_.offsets(all, kafka::kLatestOffset));
    TRY(const auto target_starts, target_.offsets(all, kafka::kEarliestOffset));
    TRY(const auto starts, source_.offsets(all, kafka::kEarliestOffset));
    TRY(const auto stable, source_.offsets(all, kStableOffset));
    TRY(const auto ends, source_.offsets(all, kafka::kLatestOffset));
    for (const auto& [id, topic] : topics) {
        for (const auto& name : partitions_of(topic.name, topic.partitions)) {
            // A position without progress is that of an earlier topic of this name.
            samples[id].push_back(
                {.last_copied =
                     state_.progress.contains(id)
                         ? last_copied(offsets.values(), position_key(name.first, name.second))
                         : std::nullopt,
                 .target_start = target_starts.at(name),
                 .target_end = target_ends.at(name),
                 .start = starts.at(name),
                 .stable = stable.at(name),
                 .end = ends.at(name)});
        }
    }
    return {};
}

CopiedPartition MirrorSurvey::partition_of(const std::string& id, std::int32_t number) {
    const PartitionName name{topics.at(id).name, number};
    const auto& sample = samples.at(id).at(static_cast<std::size_t>(number));
    return {.last_copied = sample.last_copied,
            .target = target_.log_of(name, sample.target_start, sample.target_end),
            .source = source_.log_of(name, sample.start, sample.stable)};
}

// Aborted records and transaction markers are never copied, so they are passed over here.
Result<void> MirrorSurvey::find_oldest_records(Millis now, bool is_thorough) {
    constexpr std::size_t kMostFetches = 200;
    std::vector<std::tuple<bool, std::int64_t, std::string, std::int32_t>> waiting;
    for (const auto& [id, partitions] : samples) {
        for (std::size_t i = 0; i < partitions.size(); ++i) {
            const auto& [done, waits_since, target_end] = state_.progress[id].partitions[i];
            if (done < partitions[i].stable) {
                waiting.emplace_back(waits_since == now, done - partitions[i].stable, id, i);
            }
        }
    }
    std::ranges::sort(waiting);
    waiting.resize(is_thorough ? waiting.size() : std::min(waiting.size(), kMostFetches));
    for (const auto& [has_moved, lead, id, number] : waiting) {
        const auto at = static_cast<std::size_t>(number);
        auto& [done, waits_since, target_end] = state_.progress[id].partitions[at];
        const auto found = first_record(partition_of(id, number).source, done);
        if (!found && !is_thorough) {
            continue;  // A quota may throttle it, and the lag remains an upper bound.
        }
        TRY(const auto oldest, found);
        done = oldest ? oldest->offset : samples[id][at].stable;
        waits_since = done < samples[id][at].end ? waits_since : 0;
        if (oldest && oldest->timestamp >= 0) {
            seconds = std::max(seconds, (now - oldest->timestamp) / 1000);
        }
    }
    return {};
}

void MirrorSurvey::sum_up(Millis now) {
    std::multimap<Millis, std::string> waiting;
    for (const auto& [id, partitions] : samples) {
        for (std::size_t i = 0; i < partitions.size(); ++i) {
            const auto& [done, waits_since, target_end] = state_.progress[id].partitions[i];
            const auto name = fmt::format("{}-{}", topics[id].name, i);
            if (done < partitions[i].end) {
                records += partitions[i].end - done;
                waiting.emplace(waits_since, name);
            }
            if (partitions[i].stable < partitions[i].end) {
                in_transaction.push_back(name);
            }
        }
    }
    for (const auto& [since, name] : waiting) {
        stalled_seconds = std::max(stalled_seconds, (now - since) / 1000);
        behind.push_back(name);
    }
    seconds = std::max(seconds, stalled_seconds);
    std::vector<std::string> lost;
    std::vector<std::string> doubted;
    for (const auto& [id, topic] : state_.topics) {
        const auto progress = state_.progress.find(id);
        if (progress != state_.progress.end() && progress->second.deleted > 0) {
            lost.push_back(
                fmt::format("{} (the source has deleted up to {} before they were copied)",
                            topic.name, counted(progress->second.deleted, "record")));
        }
        if (progress != state_.progress.end() && !progress->second.doubt.empty()) {
            doubted.push_back(fmt::format("{} ({})", topic.name, progress->second.doubt));
        }
    }
    add_problem(problems, kRecordsLost, "these copies may be incomplete", lost);
    add_problem(problems, kCopyIncomplete, "these copies may differ from the source", doubted);
}

Result<void> MirrorSurvey::measure(CompactedTopic& offsets, Millis now, bool is_thorough) {
    TRY_VOID(source_.read_topics({.all = true, .names = {}}));
    TRY_VOID(target_.read_topics({.all = true, .names = {}}));
    TRY_VOID(compare_topics());
    TRY_VOID(offsets.refresh(target_));
    TRY_VOID(take_samples(offsets));
    for (const auto& [id, topic] : topics) {
        advance_progress(state_.progress[id], topic, samples[id], state_.reading.measured, now);
    }
    TRY_VOID(find_oldest_records(now, is_thorough));
    sum_up(now);
    return {};
}

Result<std::vector<Group>> read_mirrored_groups(MirrorCluster& source, const std::string& pattern,
                                                const std::set<std::string>& topics) {
    TRY(const auto wanted, NamePattern::parse(pattern, "--groups"));
    TRY(auto groups, source.groups());
    for (auto& group : groups) {
        std::erase_if(group.partitions,
                      [&](const auto& one) { return !topics.contains(one.topic); });
    }
    std::erase_if(groups, [&](const Group& group) {
        return group.partitions.empty() || group.type == kafka::GroupType::share ||
               !wanted.matches(group.name);
    });
    return groups;
}

Result<std::vector<Group>> MirrorSurvey::read_groups() {
    std::set<std::string> names;
    for (const auto& [id, topic] : state_.topics) {
        names.insert(topic.name);
    }
    TRY(auto groups, read_mirrored_groups(source_, state_.definition.groups, names));
    TRY(const auto wanted, NamePattern::parse(state_.definition.groups, "--groups"));
    // Kafka deletes the offsets with their topic, but the groups can still read its copy.
    for (const auto& [name, positions] : state_.groups) {
        const bool reads_dropped = std::ranges::any_of(
            positions, [&](const auto& entry) { return dropped.contains(entry.first); });
        if (reads_dropped && wanted.matches(name) &&
            std::ranges::count(groups, name, &Group::name) == 0) {
            groups.emplace_back().name = name;
        }
    }
    return groups;
}

std::vector<std::string> MirrorSurvey::topic_names() const {
    std::vector<std::string> names;
    names.reserve(topics.size());
    for (const auto& [id, topic] : topics) {
        names.push_back(topic.name);
    }
    return names;
}

Result<GroupPositions> MirrorSurvey::translate_groups(const std::vector<Group>& groups,
                                                      TranslationPass& pass) {
    std::map<PartitionName, std::multimap<std::int64_t, std::string>> readers;
    GroupPositions translated;
    for (const auto& group : groups) {
        translated[group.name] = state_.groups[group.name];
        std::erase_if(translated[group.name],
                      [&](const auto& entry) { return !state_.topics.contains(entry.first); });
        for (const auto& partition : group.partitions) {
            if (partition.committed) {
                readers[{partition.topic, partition.partition}].emplace(*partition.committed,
                                                                        group.name);
            }
        }
    }
    TRY(auto settings, target_.settings(topic_names(), {"cleanup.policy"}));
    const auto first = std::pair(std::exchange(pass.next_topic, ""), pass.next_partition);
    bool has_begun = false;
    for (const auto& [id, topic] : topics) {
        // Once a log has shrunk, its offsets can stand for other records than before.
        const bool trusts_earlier = state_.progress[id].doubt.empty();
        for (const auto& name : partitions_of(topic.name, topic.partitions)) {
            if (std::pair(id, name.second) < first) {
                continue;
            }
            if (std::exchange(has_begun, true) && SystemClock().steady() > pass.until) {
                pass.next_topic = id;
                pass.next_partition = name.second;
                return translated;
            }
            forget_partition(translated, id, name.second);
            auto partition = partition_of(id, name.second);
            partition.is_compacted = settings[topic.name]["cleanup.policy"] != "delete";
            partition.most_records = pass.most_records;
            for (const auto& [committed, group] : readers[name]) {
                TRY(translated[group][id][name.second],
                    translate(partition, committed,
                              trusts_earlier ? state_.groups[group][id][name.second] : Position{}));
            }
        }
    }
    return translated;
}

Result<std::vector<std::string>> MirrorSurvey::find_other_ends() {
    std::vector<std::string> differing;
    for (const auto& [id, topic] : topics) {
        for (const auto& name : partitions_of(topic.name, topic.partitions)) {
            const auto [copied, target, source, is_compacted, most] = partition_of(id, name.second);
            TRY(const auto original, first_record(source, copied.value_or(source.end)));
            TRY(const auto copy, first_record(target, target.end - 1));
            // Either cluster may have deleted that record by its retention.
            const bool is_kept = original && original->offset == copied;
            if ((!copied && copy) ||
                (is_kept && (copy ? !is_copy_of(*copy, *original) : target.end == 0))) {
                differing.push_back(to_string(name));
            }
        }
    }
    return differing;
}

// The clusters delete at different moments, so a record that has expired on both does not count.
Result<std::vector<std::string>> MirrorSurvey::find_expired_copies(Millis now) {
    std::vector<std::string> expired;
    TRY(auto settings, source_.settings(topic_names(), {"retention.ms"}));
    for (const auto& [id, topic] : topics) {
        const auto kept = parse_integer(settings[topic.name]["retention.ms"]).value_or(-1);
        for (const auto& name : partitions_of(topic.name, topic.partitions)) {
            const auto partition = partition_of(id, name.second);
            if (partition.target.start == 0) {
                continue;
            }
            TRY(const auto from,
                partition.source.find_time(kept < 0 ? 0 : std::max<Millis>(now - kept, 0)));
            TRY(const auto original,
                first_record(partition.source, from < 0 ? partition.source.end : from));
            TRY(const auto oldest, first_record(partition.target, 0));
            if (original && original->offset <= partition.last_copied &&
                (!oldest || oldest->timestamp > original->timestamp)) {
                expired.push_back(to_string(name));
            }
        }
    }
    return expired;
}

Result<std::vector<std::string>> MirrorSurvey::find_shorter_retention() {
    const std::vector<std::string> keys{"cleanup.policy", "retention.ms", "retention.bytes"};
    TRY(auto originals, source_.settings(topic_names(), keys));
    TRY(auto copies, target_.settings(topic_names(), keys));
    const auto limit = [](Settings& settings, const std::string& key) {
        const auto value = parse_integer(settings[key]).value_or(-1);
        return value >= 0 && settings["cleanup.policy"].contains("delete") ? value : INT64_MAX;
    };
    std::vector<std::string> shorter;
    for (auto& [name, original] : originals) {
        for (const auto& key : keys | std::views::drop(1)) {
            if (const auto kept = limit(original, key); limit(copies[name], key) < kept) {
                shorter.push_back(
                    fmt::format("{} (it needs {}={})", name, key, kept == INT64_MAX ? -1 : kept));
            }
        }
    }
    return shorter;
}

}  // namespace ballast::mirror
