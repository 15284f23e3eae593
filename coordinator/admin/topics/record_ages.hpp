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
    // The records before this offset count as old. If it is before `without_timestamp`, a limit or
    // a failure ended the search for an earlier such record.
    std::int64_t end = 0;
    std::optional<std::int64_t> without_timestamp = {};
    std::int64_t unchecked =
        0;  // The search from the newest record on left so many offsets unread.
    std::optional<Error> failure = {};

    // Whether nothing is known even about the newest records.
    bool is_unread(const OldRecords& range) const {
        return !without_timestamp && unchecked > 0 && unchecked == range.to - range.from;
    }
};

struct AgeOptions {
    // Look only for records without a timestamp that follow the last record with one.
    bool only_last_run = false;
    std::int64_t bytes = 256 * kMebi;  // The newest records of each range do not count.
    std::chrono::seconds time{20};
};

using OldRecordFetcher = std::function<Result<kafka::FetchResponse>(
    const OldRecords& range, std::int64_t offset, kafka::FetchOptions)>;

// Reads the newest records of all ranges first. Returns one verdict for each range, in order.
std::vector<AgeVerdict> check_record_ages(const std::vector<OldRecords>& ranges,
                                          const AgeOptions& options, const OldRecordFetcher& fetch,
                                          const Clock& clock);

}  // namespace ballast
