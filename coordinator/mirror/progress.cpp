#include "coordinator/mirror/progress.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/mirror/mirror_report.hpp"

namespace ballast::mirror {
namespace {

using PartitionProgress = TopicProgress::Partition;

// Returns the time of the last reading whose checkpoint of the partition passes the test, or 0.
template <class Test>
Millis last_reading(const History& history, std::size_t partition, Test test) {
    Millis last = 0;
    for (const auto& [time, checkpoints] : history) {
        last = partition < checkpoints.size() && test(checkpoints[partition]) ? time : last;
    }
    return last;
}

void note_deletions(TopicProgress& progress, PartitionProgress& partition, const TopicSample& topic,
                    const PartitionSample& sample) {
    if (sample.start <= partition.done) {
        return;
    }
    // In a compacted topic, the copy would keep an earlier value of the deleted record's key.
    const bool is_routine =
        sample.start <= partition.expiring ||
        (!topic.source.compacts && (topic.source.bytes != kUnlimited || topic.is_repartition));
    if (is_routine) {
        partition.expired = sample.start;
    } else {
        progress.deleted += sample.start - partition.done;
    }
}

// MirrorMaker passes on no deletion of records, and the copy cannot grow faster than the source.
void note_differences(PartitionProgress& partition, const TopicSample& topic,
                      const PartitionSample& sample, bool is_new) {
    const bool is_purged =
        topic.source.bytes == kUnlimited && sample.start > partition.explained_start;
    const bool has_other_writer =
        sample.target_end - partition.target_end > sample.end - partition.done;
    partition.may_differ = partition.may_differ || (!is_new && (is_purged || has_other_writer));
    partition.explained_start =
        std::max(sample.start, topic.target.ms <= topic.source.ms ? sample.expiring : 0);
}

void advance_partition(PartitionProgress& partition, const PartitionSample& sample, Millis waited,
                       Millis now) {
    auto& done = partition.done;
    const auto copied = sample.last_copied.value_or(-1) + 1;
    const bool has_moved = copied > done && copied <= sample.end;
    done = std::max(has_moved ? copied : done, sample.start);
    if (done >= sample.end) {
        partition.waits_since = 0;
    } else if (has_moved || partition.waits_since == 0) {
        partition.waits_since = has_moved ? now : waited;
    }
    partition.target_end = sample.target_end;
    partition.expiring = sample.expiring > done ? sample.expiring : 0;
}

// 0.3.0 has not watched the tombstones, and any earlier time is a safe beginning.
void begin_progress(TopicProgress& progress, Millis now) {
    progress.began = progress.partitions.empty() ? now : 1;
    for (auto& partition : progress.partitions) {
        partition.tombstones = Tombstones::unknown;
    }
}

// MirrorMaker stores its position some time after it has copied. Once that position has advanced in
// two further readings, it includes all that the target had at the first.
void settle_third_last(History& history) {
    if (history.size() < 3) {
        return;
    }
    auto at = history.rbegin();
    const auto& third = (at++)->second;
    const auto& second = (at++)->second;
    auto& first = at->second;
    for (std::size_t i = 0; i < std::min({first.size(), second.size(), third.size()}); ++i) {
        if (first[i].copied < second[i].copied && second[i].copied < third[i].copied) {
            first[i].untouched = std::min(first[i].untouched, third[i].copied);
        }
    }
}

// The readings that stay are evenly spread over the records that the target has. The oldest one
// that the copy has not reached stays too, because reaching it is what advances `behind_since`.
void thin_out(History& history, std::span<const PartitionSample> samples,
              const TopicProgress& progress) {
    const auto records_until = [&](const std::vector<Checkpoint>& checkpoints) {
        double records = 0;
        for (std::size_t i = 0; i < std::min(checkpoints.size(), samples.size()); ++i) {
            records += static_cast<double>(
                std::max<std::int64_t>(checkpoints[i].target_end - samples[i].target_start, 0));
        }
        return records;
    };
    const auto awaited = std::ranges::find_if(history, [&](const auto& reading) {
        return !std::ranges::equal(reading.second, progress.partitions, std::less_equal(),
                                   &Checkpoint::source_end, &PartitionProgress::done) &&
               reading.second.size() == progress.partitions.size();
    });
    auto victim = history.end();
    double smallest = 0;
    double before = 0;
    for (auto at = history.begin(); at != std::prev(history.end(), 3); ++at) {
        const auto gap = records_until(std::next(at)->second) - before;
        if (at != awaited && (victim == history.end() || gap < smallest)) {
            victim = at;
            smallest = gap;
        }
        before = records_until(at->second);
    }
    history.erase(victim);
}

}  // namespace

void advance_progress(TopicProgress& progress, const TopicSample& topic, const History& history,
                      ReadingTimes times) {
    if (progress.began == 0) {
        begin_progress(progress, times.began);
    }
    const auto before = std::max(times.before, progress.began);
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
        const auto& sample = topic.partitions[i];
        const bool is_new = i >= progress.partitions.size();
        if (is_new) {
            progress.partitions.push_back({.done = sample.start});
        }
        auto& partition = progress.partitions[i];
        if (sample.target_end < partition.target_end) {
            progress.doubt = fmt::format("partition {} has lost records on the target", i);
        }
        if (sample.end < partition.done) {
            progress.doubt = fmt::format("partition {} has shrunk on the source", i);
            partition.done = sample.stable;
        }
        if (topic.target.compacts && !topic.source.compacts && sample.target_end > 0) {
            progress.doubt = "the target has compacted it, and the source has not";
        }
        // Kafka keeps a tombstone for delete.retention.ms after it has removed the key's value. The
        // copy must reach it within that time after it was written, or after the copy began.
        auto since = partition.behind_since == 0 ? before : partition.behind_since;
        if (is_new || (sample.target_end == 0 && !is_recent(before, times.began))) {
            since = times.began;
        }
        if (topic.source.compacts && partition.done < sample.end && sample.target_end > 0 &&
            times.ended - since > topic.source.tombstone_ms) {
            partition.tombstones = Tombstones::late;
        }
        if (topic.source.compacts) {
            note_differences(partition, topic, sample, is_new);
        }
        note_deletions(progress, partition, topic, sample);
        advance_partition(partition, sample, is_new || times.before == 0 ? times.began : before,
                          times.began);
        const auto reached = last_reading(history, i, [&](const Checkpoint& checkpoint) {
            return checkpoint.source_end <= partition.done;
        });
        partition.behind_since = partition.done >= sample.end ? 0 : std::max(since, reached);
    }
}

void suspend_progress(TopicProgress& progress, ReadingTimes times) {
    for (auto& partition : progress.partitions) {
        if (partition.behind_since == 0) {
            partition.behind_since = std::max(times.before, progress.began);
        }
    }
}

void extend_history(History& history, std::span<const PartitionSample> samples,
                    const TopicProgress& progress, Millis now) {
    constexpr std::size_t kMostReadings = 16;
    std::vector<Checkpoint> checkpoints;
    for (const auto& sample : samples) {
        checkpoints.push_back({.source_end = sample.end,
                               .target_end = sample.target_end,
                               .copied = sample.last_copied.value_or(-1) + 1,
                               .untouched = sample.end});
    }
    const auto offsets = [](const Checkpoint& one) {
        return std::tuple(one.source_end, one.target_end, one.copied);
    };
    if (!history.empty() &&
        (now <= history.rbegin()->first ||
         std::ranges::equal(history.rbegin()->second, checkpoints, {}, offsets, offsets))) {
        return;
    }
    history[now] = std::move(checkpoints);
    settle_third_last(history);
    while (history.size() > kMostReadings) {
        thin_out(history, samples, progress);
    }
}

CopyBounds bounds_of(const History& history, std::size_t partition, std::int64_t source_offset) {
    CopyBounds bounds;
    for (const auto& [time, checkpoints] : history) {
        if (partition >= checkpoints.size()) {
            continue;
        }
        const auto& checkpoint = checkpoints[partition];
        if (checkpoint.untouched <= source_offset) {
            bounds.floor = std::max(bounds.floor, checkpoint.target_end);
        }
        if (checkpoint.copied >= source_offset) {
            bounds.ceiling = std::min(bounds.ceiling, checkpoint.target_end);
        }
    }
    return bounds;
}

Millis copied_after(const History& history, std::size_t partition, std::int64_t target_offset) {
    return last_reading(history, partition, [&](const Checkpoint& checkpoint) {
        return checkpoint.target_end <= target_offset;
    });
}

}  // namespace ballast::mirror
