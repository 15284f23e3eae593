#include "coordinator/mirror/progress.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace ballast::mirror {

void advance_progress(TopicProgress& progress, const MirroredTopic& topic,
                      std::span<const PartitionSample> samples, Millis before, Millis now) {
    for (std::size_t i = 0; i < samples.size(); ++i) {
        const auto& sample = samples[i];
        const bool is_new = i >= progress.partitions.size();
        if (is_new) {
            progress.partitions.push_back({.done = sample.start});
        }
        auto& [done, waits_since, target_end] = progress.partitions[i];
        if (sample.target_end < target_end) {
            progress.doubt = fmt::format("partition {} has lost records on the target", i);
        }
        target_end = sample.target_end;
        if (sample.end < done) {
            progress.doubt = fmt::format("partition {} has shrunk on the source", i);
            done = sample.stable;
        }
        progress.deleted += std::max<std::int64_t>(sample.start - done, 0);
        const auto copied = sample.last_copied.value_or(-1) + 1;
        const bool has_moved = copied > done && copied <= sample.end;
        done = std::max(has_moved ? copied : done, sample.start);
        if (done >= sample.end) {
            waits_since = 0;
        } else if (has_moved || waits_since == 0) {
            waits_since = has_moved || is_new || before == 0 ? now : before;
        }
        if (waits_since > 0 && sample.last_copied && topic.tombstone_ms > 0 &&
            now - waits_since > topic.tombstone_ms) {
            progress.doubt =
                "the copy has waited longer than delete.retention.ms, so tombstones may be missing";
        }
    }
}

}  // namespace ballast::mirror
