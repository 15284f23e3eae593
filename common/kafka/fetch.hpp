// Fetch (key 1), version 12: reads partitions without a consumer group.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "common/base/result.hpp"
#include "common/kafka/decompress.hpp"
#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {

// The views are valid only while the record is visited.
struct FetchedRecord {
    using Bytes = std::optional<std::string_view>;

    std::int64_t offset = 0;
    std::int64_t timestamp = 0;  // in milliseconds since 1970
    bool transactional = false;
    bool aborted = false;  // Only a read_committed fetch can tell.
    Bytes key = {};
    Bytes value = {};
    std::vector<std::pair<std::string_view, Bytes>> headers = {};  // only the first 100
};

struct FetchOptions {
    // The broker stops at the last stable offset, and lists the aborted transactions.
    bool read_committed = false;
    std::int32_t bytes = 512 * 1024;  // A larger first batch is returned whole.
};

// Each entry is a producer ID and the first offset of its transaction.
using AbortedTransactions = std::set<std::pair<std::int64_t, std::int64_t>>;

struct FetchResponse {
    std::string batches;
    std::int64_t last_stable_offset = 0;
    AbortedTransactions aborted;
};

struct FetchedPartitions {
    // If a quota is exceeded, the response has no partitions, and the client must wait so long.
    std::chrono::milliseconds throttle_time = {};
    std::map<PartitionName, Result<FetchResponse>> partitions = {};
};

// `options.bytes` limits each partition. Only the first one with records can exceed it; another
// returns nothing if its next batch is larger.
std::string encode_fetch(const PartitionOffsets& from, FetchOptions options);
// Errors: invalid, refused (with Kafka's code).
Result<FetchedPartitions> decode_fetched_partitions(std::string_view body);

// The broker does not wait for new records.
std::string encode_fetch(std::string_view topic, std::int32_t partition, std::int64_t offset,
                         FetchOptions options = {});
// Errors: invalid, refused (with Kafka's code).
Result<FetchResponse> decode_fetch(std::string_view body);

// Visits the records from the offset `from` on, until `visit` returns false. Returns the offset at
// which to continue. Errors: invalid.
Result<std::int64_t> visit_records(std::string_view batches, std::int64_t from,
                                   const std::function<bool(const FetchedRecord&)>& visit,
                                   AbortedTransactions aborted = {});

// How the complete batches of a response are stored.
struct BatchSample {
    std::int64_t bytes = 0;
    std::int64_t offsets = 0;
    Codec codec = Codec::none;  // It is that of the last compressed batch.
};
BatchSample sample_batches(std::string_view batches);

}  // namespace ballast::kafka
