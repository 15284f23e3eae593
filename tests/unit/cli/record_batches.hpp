// Writes record batches and Fetch responses as a broker sends them.
#pragma once

#include <map>

#include "common/kafka/wire.hpp"

namespace ballast::test {

struct StoredRecord {
    std::int64_t timestamp = 0;
    std::string value = "v";
    std::string key = {};
    std::string header = {};
    std::int64_t producer = -1;  // With a producer, the record is transactional.
    bool is_marker = false;
};

inline std::string single_record_batch(std::int64_t offset, const StoredRecord& stored) {
    const auto sized = [](kafka::Writer& out, std::string_view text) {
        out.unsigned_varint(static_cast<std::uint32_t>(2 * text.size()));
        out.raw(text);
    };
    kafka::Writer record;
    record.raw(std::string(3, 0));  // attributes and both deltas
    sized(record, stored.key);
    sized(record, stored.value);
    record.unsigned_varint(2);
    sized(record, "trace");
    sized(record, stored.header);
    kafka::Writer body;
    body.int32(0);
    body.int8(2);
    body.int32(0);
    body.int16(static_cast<std::int16_t>(stored.is_marker ? 0x30 : stored.producer < 0 ? 0 : 0x10));
    body.int32(0);
    body.int64(stored.timestamp);
    body.int64(stored.timestamp);
    body.int64(stored.producer);
    body.raw(std::string(6, 0));
    body.int32(1);
    sized(body, record.bytes());
    kafka::Writer head;
    head.int64(offset);
    head.int32(static_cast<std::int32_t>(body.bytes().size()));
    return head.take() + body.take();
}

// Answers a Fetch request for `topic`. The log has the timestamp of each offset.
inline std::string fetch_response(std::string_view topic, std::string_view request,
                                  const std::map<std::int64_t, std::int64_t>& log) {
    constexpr std::size_t kBytesFromOffsetOn = 29;
    const auto from = kafka::Reader(request.substr(request.size() - kBytesFromOffsetOn)).int64();
    std::string batches;
    for (auto at = log.lower_bound(from); at != log.end(); ++at) {
        batches += single_record_batch(at->first, {at->second});
    }
    kafka::Writer out;
    out.raw(std::string(4 + 2 + 4, 0));  // throttle time, error and session
    out.compact_array(1);
    out.compact_string(topic);
    out.compact_array(1);
    out.raw(std::string(4 + 2 + 3 * 8, 0));  // partition, error and three offsets
    out.compact_array(0);                    // aborted transactions
    out.int32(-1);                           // preferred read replica
    out.compact_string(batches);
    return out.take() + std::string(3, 0);
}

}  // namespace ballast::test
