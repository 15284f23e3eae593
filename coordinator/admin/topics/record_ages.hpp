// Kafka's lookup by time passes over records without a timestamp, although they may be new. This
// check reads the records that a lookup called old, and finds those of unknown age.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/units.hpp"
#include "common/kafka/fetch.hpp"

namespace ballast {

// The offsets of a partition from its log start up to, and without, the result of a lookup by time.
struct OldRecords {
    std::string topic;
    std::int32_t partition = 0;
    std::int32_t leader = -1;
    std::int64_t from = 0;
    std::int64_t to = 0;
};

struct AgeVerdict {
    // If the range has a record without a timestamp, this is the first offset that was not found to
    // have one. Otherwise it is the end of the range.
    std::int64_t end = 0;
    bool lacks_timestamp = false;
    std::int64_t unchecked = 0;  // So many offsets before `end` were not read.
    std::optional<Error> failure = {};
};

struct AgeLimits {
    bool only_newest = false;  // Read on only if one of the newest records has no timestamp.
    std::int64_t bytes = 256 * kMebi;
    std::chrono::seconds time{20};
};

using OldRecordFetcher = std::function<Result<kafka::FetchResponse>(
    const OldRecords& range, std::int64_t offset, kafka::FetchOptions)>;

// Reads the newest records of all ranges first. Returns one verdict for each range, in order.
std::vector<AgeVerdict> check_record_ages(const std::vector<OldRecords>& ranges,
                                          const AgeLimits& limits, const OldRecordFetcher& fetch,
                                          const Clock& clock);

}  // namespace ballast
