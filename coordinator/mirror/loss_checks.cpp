#include "coordinator/mirror/loss_checks.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/units.hpp"
#include "coordinator/mirror/group_translation.hpp"

namespace ballast::mirror {
namespace {

Result<bool> has_other_end(const CopiedPartition& logs) {
    const auto& copied = logs.last_copied;
    TRY(const auto original, first_record(logs.source, copied.value_or(logs.source.end)));
    TRY(const auto copy, first_record(logs.target, logs.target.end - 1));
    // Either cluster may have deleted that record by its retention.
    const bool is_kept = original && original->offset == copied;
    return (!copied && copy) ||
           (is_kept && (copy ? !is_copy_of(*copy, *original) : logs.target.end == 0));
}

Result<bool> has_expired_copy(const CopiedPartition& logs, std::int64_t kept_from) {
    TRY(const auto original, first_record(logs.source, kept_from));
    if (!original || original->offset > logs.last_copied ||
        logs.floor_of(original->offset) >= logs.target.start) {
        return false;
    }
    TRY(const auto oldest, first_record(logs.target, 0));
    return !oldest || oldest->timestamp > original->timestamp ||
           (logs.is_compacted && oldest->timestamp == original->timestamp &&
            !is_copy_of(*oldest, *original));
}

class KeyChecks {
  public:
    KeyChecks(MirrorSurvey& survey, std::int64_t scan_bytes, TopicProblems& found)
        : survey_(survey), budget_{.shared = scan_bytes}, found_(found) {}

    Result<void> compare_logs(const SurveyedPartition& partition) {
        return compare(partition, whole_log(partition), other_values(partition));
    }

    // Without a doubt, only a difference counts, and a large log is passed over.
    void spot_check(const SurveyedPartition& partition, std::int64_t scan_bytes) {
        const auto logs = survey_.logs_of(partition);
        ScanBudget budget{.each = std::min(8 * kMebi, scan_bytes)};
        if (compare_keys(logs.source, logs.target, whole_log(partition), budget) ==
            KeyVerdict::different) {
            found_.push_back(other_values(partition));
        }
    }

    Result<void> compare_unread(const std::string& group, const SurveyedPartition& partition,
                                Position position) {
        return compare(
            partition, {position.source, position.target, false},
            {kPositionExpired, "the target has removed tombstones that these groups have not read",
             partition.name.first, group_in(group, partition.name)});
    }

  private:
    MirrorSurvey& survey_;
    ScanBudget budget_;
    TopicProblems& found_;

    KeyComparison whole_log(const SurveyedPartition& partition) const {
        const auto& cleanup = partition.topic->source;
        KeyComparison whole{.expired_before =
                                cleanup.ms == kUnlimited ? 0 : survey_.began - cleanup.ms};
        // A key whose tombstone was missed looks like one that has expired.
        if (partition.sample->start > 0 && partition.progress->tombstones == Tombstones::in_time) {
            whole.extra_keys_before =
                cleanup.bytes == kUnlimited ? whole.expired_before : INT64_MAX;
        }
        return whole;
    }

    static TopicProblem other_values(const SurveyedPartition& partition) {
        return {kCopyIncomplete,
                "some keys have another last value than on the source, because a deletion was not "
                "copied or the target has another writer, in",
                partition.name.first, to_string(partition.name)};
    }

    Result<void> compare(const SurveyedPartition& partition, const KeyComparison& comparison,
                         TopicProblem problem) {
        const auto logs = survey_.logs_of(partition);
        const auto verdict = compare_keys(logs.source, logs.target, comparison, budget_);
        if (!verdict && !is_unreadable(verdict.error())) {
            return std::unexpected(verdict.error());
        }
        if (verdict != KeyVerdict::equal && verdict != KeyVerdict::different) {
            problem.code = kKeysUncertain;
            problem.text = fmt::format(
                "{}, and the keys could not be compared, because {}",
                comparison.is_whole_log
                    ? "some keys may have another last value on the target"
                    : "the target may have removed tombstones that these groups have not read",
                verdict ? "that needs a higher --scan-limit"
                        : "the records cannot be decoded, or a quota withholds them");
        }
        if (verdict != KeyVerdict::equal) {
            found_.push_back(std::move(problem));
        }
        return {};
    }
};

}  // namespace

std::string group_in(const std::string& group, const PartitionName& partition) {
    return fmt::format("{} in {}", group, to_string(partition));
}

void find_shorter_retention(const MirrorSurvey& survey, TopicProblems& found) {
    for (const auto& [id, sample] : survey.samples) {
        const auto& name = survey.topics.at(id).name;
        const auto add = [&](const std::string& setting) {
            found.push_back({kRetentionShorter,
                             "the target deletes records earlier than the source in", name,
                             fmt::format("{} (it needs {})", name, setting)});
        };
        for (const auto& [key, limit] : {std::pair{"retention.ms", &Cleanup::ms},
                                         std::pair{"retention.bytes", &Cleanup::bytes}}) {
            if (const auto kept = sample.source.*limit; sample.target.*limit < kept) {
                add(fmt::format("{}={}", key, kept == kUnlimited ? -1 : kept));
            }
        }
        if (sample.target.compacts && !sample.source.compacts) {
            add("cleanup.policy=delete");
        }
    }
}

void find_missed_records(const MirrorSurvey& survey, const std::vector<Group>& groups,
                         TopicProblems& found) {
    for (const auto& group : groups) {
        for (const auto& one : group.partitions) {
            const auto partition = survey.partitions.find({one.topic, one.partition});
            if (partition != survey.partitions.end() && one.committed &&
                *one.committed < partition->second.progress->expired) {
                found.push_back({kRecordsLost,
                                 "the source's retention has deleted records before they were "
                                 "copied, and before these groups had read them",
                                 one.topic, group_in(group.name, partition->first)});
            }
        }
    }
}

void find_late_tombstones(const MirrorSurvey& survey, TopicProblems& found) {
    for (const auto& [name, partition] : survey.partitions) {
        if (partition.progress->tombstones == Tombstones::late) {
            found.push_back(
                {kKeysUncertain,
                 "the copy was further behind than delete.retention.ms, so deleted keys "
                 "may still have a value; a cutover compares the keys of",
                 name.first, to_string(name)});
        }
    }
}

TopicProblem expired_copy(const PartitionName& partition) {
    return {kCopyIncomplete, "the target's retention has deleted records that the source keeps in",
            partition.first, to_string(partition)};
}

// The clusters delete at different moments, so a record that has expired on both does not count.
Result<std::set<PartitionName>> find_expired_copies(MirrorSurvey& survey, ExpiryMemory& memory) {
    PartitionOffsets times;
    PartitionOffsets starts;
    for (const auto& [name, partition] : survey.partitions) {
        const auto start = partition.sample->target_start;
        if (start > 0 && start != memory.complete_from[name] &&
            times.size() < memory.most_partitions) {
            const auto kept = partition.topic->source.ms;
            times[name] = kept < survey.began ? survey.began - kept : kafka::kEarliestOffset;
            starts[name] = start;
        }
    }
    TRY(auto kept_from, survey.source.offsets(times));
    for (const auto& [name, start] : starts) {
        const auto end = survey.partitions.at(name).sample->stable;
        if (kept_from[name] < 0 || kept_from[name] >= end) {
            memory.complete_from[name] = start;
            kept_from.erase(name);
        }
    }
    std::erase_if(starts, [&](const auto& entry) { return !kept_from.contains(entry.first); });
    survey.source.prefetch(kept_from);
    survey.target.prefetch(starts);
    std::set<PartitionName> expired;
    for (const auto& [name, from] : kept_from) {
        const auto logs = survey.logs_of(survey.partitions.at(name));
        const auto has_expired = has_expired_copy(logs, from);
        if (!has_expired && !is_unreadable(has_expired.error())) {
            return std::unexpected(has_expired.error());
        }
        if (has_expired.value_or(logs.is_compacted)) {
            expired.insert(name);
        } else if (has_expired) {
            memory.complete_from[name] = starts[name];
        }
    }
    return expired;
}

Result<void> find_other_ends(MirrorSurvey& survey, TopicProblems& found) {
    PartitionOffsets originals;
    PartitionOffsets copies;
    for (const auto& [name, partition] : survey.partitions) {
        const auto& sample = *partition.sample;
        if (sample.last_copied >= sample.start && sample.last_copied < sample.stable) {
            originals[name] = sample.last_copied.value_or(0);
        }
        if (sample.target_end > sample.target_start) {
            copies[name] = sample.target_end - 1;
        }
    }
    survey.source.prefetch(originals);
    survey.target.prefetch(copies);
    for (const auto& [name, partition] : survey.partitions) {
        const auto differs = has_other_end(survey.logs_of(partition));
        if (!differs && !is_unreadable(differs.error())) {
            return std::unexpected(differs.error());
        }
        if (differs.value_or(true)) {
            found.push_back({kCopyIncomplete,
                             differs ? "the target has lost records or has another writer, because "
                                       "its last record is not the source's in"
                                     : "the last records cannot be compared, because they cannot "
                                       "be decoded or a quota withholds them, in",
                             name.first, to_string(name)});
        }
    }
    return {};
}

void find_expired_positions(const MirrorSurvey& survey, const GroupPositions& positions,
                            TopicProblems& found) {
    for_each_position(
        survey, positions,
        [&](const std::string& group, const SurveyedPartition& partition, Position position) {
            if (position.target < partition.sample->target_start) {
                found.push_back({kPositionExpired,
                                 "the target may have deleted records that the source still has, "
                                 "and that these groups have not read",
                                 partition.name.first, group_in(group, partition.name)});
            }
        });
}

Result<void> find_other_values(MirrorSurvey& survey, const std::set<PartitionName>& expired,
                               const GroupPositions& positions, std::int64_t scan_bytes,
                               const std::set<std::string>& skipped, TopicProblems& found) {
    constexpr std::chrono::seconds kSpotChecks{10};
    KeyChecks checks(survey, scan_bytes, found);
    std::multimap<std::int64_t, const SurveyedPartition*> others;
    for (const auto& [name, partition] : survey.partitions) {
        const auto& sample = *partition.sample;
        const bool is_cut = sample.target_start > 0 &&
                            (partition.topic->target.bytes != kUnlimited || expired.contains(name));
        const bool is_in_doubt = partition.progress->tombstones != Tombstones::in_time ||
                                 partition.progress->may_differ || is_cut;
        const bool is_skipped = skipped.contains(name.first);
        if (!partition.topic->source.compacts) {
            continue;
        }
        if (is_in_doubt && is_skipped) {
            found.push_back({kKeysUncertain, "some keys may have another last value in", name.first,
                             to_string(name)});
        } else if (is_in_doubt) {
            TRY_VOID(checks.compare_logs(partition));
        } else if (!is_skipped) {
            others.emplace(sample.target_end - sample.target_start, &partition);
        }
    }
    // The target's cleaner may have begun a tombstone's time earlier than the source's.
    Result<void> compared;
    for_each_position(
        survey, positions,
        [&](const std::string& group, const SurveyedPartition& partition, Position position) {
            const auto& cleanup = partition.topic->target;
            const auto copied = std::max(
                copied_after(survey.history_of(partition.id),
                             static_cast<std::size_t>(partition.name.second), position.target),
                survey.state.progress.at(partition.id).began);
            if (compared && cleanup.compacts && position.source < partition.sample->stable &&
                position.target >= partition.sample->target_start &&
                survey.target.now() - copied > cleanup.tombstone_ms &&
                !skipped.contains(partition.name.first)) {
                compared = checks.compare_unread(group, partition, position);
            }
        });
    const auto until = survey.source.steady() + kSpotChecks;
    for (const auto& [records, partition] : others) {
        if (compared && scan_bytes > 0 && survey.source.steady() < until) {
            checks.spot_check(*partition, scan_bytes);
        }
    }
    return compared;
}

}  // namespace ballast::mirror
