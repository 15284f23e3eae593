// Follows how far each partition is copied, and notices what a cluster has lost meanwhile. Pure.
#pragma once

#include <span>

#include "coordinator/mirror/copy_settings.hpp"

namespace ballast::mirror {

struct PartitionSample {
    std::optional<std::int64_t> last_copied = {};
    std::int64_t target_start = 0;
    std::int64_t target_end = 0;
    std::int64_t start = 0;  // These four are the source's.
    std::int64_t stable = 0;
    std::int64_t end = 0;
    std::int64_t expiring = 0;  // All records below it pass retention.ms before it is read again.
    // The leader's log end is read before `end`. Consumers cannot see the records between them.
    std::int64_t written_end = 0;
};

struct TopicSample {
    std::vector<PartitionSample> partitions = {};
    Cleanup source = {};
    Cleanup target = {};
    bool is_repartition = false;  // Kafka Streams deletes the records that it has processed.
};

struct ReadingTimes {
    Millis before = 0;  // The previous reading began then.
    Millis began = 0;
    Millis ended = 0;
};

// A partition that is seen for the first time begins at its log start. MirrorMaker silently skips
// deleted records, so whatever was not done last time and is deleted now counts as not copied.
void advance_progress(TopicProgress& progress, const TopicSample& topic, const History& history,
                      ReadingTimes times);
// For a topic that this reading could not measure.
void suspend_progress(TopicProgress& progress, ReadingTimes times);

// Adds the reading if something has changed, and thins out the earlier ones.
void extend_history(History& history, std::span<const PartitionSample> samples,
                    const TopicProgress& progress, Millis now);

// Where the history places the copy of a source offset.
struct CopyBounds {
    std::int64_t floor = 0;            // This and all later records have a copy at or after it.
    std::int64_t ceiling = INT64_MAX;  // All earlier records have a copy below it.
};
CopyBounds bounds_of(const History& history, std::size_t partition, std::int64_t source_offset);
// Returns a time before which the target had no record at this offset, or 0.
Millis copied_after(const History& history, std::size_t partition, std::int64_t target_offset);

}  // namespace ballast::mirror
