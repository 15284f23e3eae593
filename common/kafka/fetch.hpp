// Fetch (key 1), version 12: reads one partition without a consumer group.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "common/base/result.hpp"

namespace ballast::kafka {

// The views are valid only while the record is visited.
struct FetchedRecord {
    using Bytes = std::optional<std::string_view>;

    std::int64_t offset = 0;
    std::int64_t timestamp = 0;  // in milliseconds since 1970
    bool transactional = false;
    Bytes key = {};
    Bytes value = {};
    std::vector<std::pair<std::string_view, Bytes>> headers = {};  // only the first 100
};

// The broker answers at once, and includes the records of open and aborted transactions.
std::string encode_fetch(std::string_view topic, std::int32_t partition, std::int64_t offset);
// Returns the record batches. Errors: invalid, refused (with Kafka's code).
Result<std::string> decode_fetch(std::string_view body);

// Visits the records from the offset `from` on, until `visit` returns false. Returns the offset at
// which to continue. Errors: invalid.
Result<std::int64_t> visit_records(std::string_view batches, std::int64_t from,
                                   const std::function<bool(const FetchedRecord&)>& visit);

}  // namespace ballast::kafka
