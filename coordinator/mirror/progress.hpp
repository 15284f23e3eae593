// Follows how far each partition is copied, and notices what a cluster has lost meanwhile. Pure.
#pragma once

#include <span>

#include "coordinator/mirror/mirror_state.hpp"

namespace ballast::mirror {

struct PartitionSample {
    std::optional<std::int64_t> last_copied = {};
    std::int64_t target_start = 0;
    std::int64_t target_end = 0;
    std::int64_t start = 0;  // These three are the source's.
    std::int64_t stable = 0;
    std::int64_t end = 0;
};

// `before` is the time of the previous measurement. A partition that is seen for the first time
// begins at its log start. MirrorMaker silently skips deleted records, so whatever was not done
// last time and is deleted now counts as lost.
void advance_progress(TopicProgress& progress, const MirroredTopic& topic,
                      std::span<const PartitionSample> samples, Millis before, Millis now);

}  // namespace ballast::mirror
