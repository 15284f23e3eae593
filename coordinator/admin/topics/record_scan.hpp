// Reads a page of records from several partitions, within limits of bytes, time and memory.
#pragma once

#include <json/value.h>

#include "common/base/clock.hpp"
#include "common/base/units.hpp"
#include "common/kafka/fetch.hpp"

namespace ballast {

struct ScanRange {
    std::int32_t partition = 0;
    std::int64_t from = 0;
    std::int64_t to = 0;  // This offset is not included.
    std::optional<Error> failure = {};
};

struct ScanOptions {
    bool newest_first = false;
    std::string text = {};  // The key, the value or a header must contain it.
    std::size_t records = 20;
    std::int64_t bytes = 256 * kMebi;
    std::chrono::seconds time{10};
};

struct ScanResult {
    Json::Value records{Json::arrayValue};
    // A scan of these ranges continues this one, and neither skips nor repeats a record.
    std::vector<ScanRange> remaining = {};
    std::int64_t bytes = 0;
    bool is_at_limit = false;  // It ran out of bytes or time.
};

using RecordFetcher = std::function<Result<kafka::FetchResponse>(
    std::int32_t partition, std::int64_t offset, kafka::FetchOptions)>;

// Partitions are merged by timestamp, and each keeps the order of its offsets.
ScanResult scan_records(const std::vector<ScanRange>& ranges, const ScanOptions& options,
                        const RecordFetcher& fetch, const Clock& clock);

}  // namespace ballast
