#include "common/kafka/produce.hpp"

#include <vector>

#include "common/kafka/api.hpp"
#include "common/kafka/batch_writer.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

std::string produce_request(std::string_view topic, std::int32_t partition,
                            const std::vector<NewRecord>& records, WallTime now,
                            std::chrono::milliseconds timeout, std::int16_t acks = -1,
                            std::size_t padding = 0) {
    Writer body;
    body.compact_nullable_string(std::nullopt);  // transactional ID
    body.int16(acks);
    body.timeout(timeout);
    body.compact_array(1);
    body.compact_string(topic);
    body.compact_array(1);
    body.int32(partition);
    const auto time = std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch());
    body.compact_bytes(encode_batch({.time_ms = time.count()}, records));
    body.no_tags();
    body.no_tags();
    body.padding_tag(padding);
    return body.take();
}

}  // namespace

std::string encode_produce(std::string_view topic, std::int32_t partition,
                           const std::map<std::string, std::string>& records, WallTime now,
                           std::chrono::milliseconds timeout) {
    std::vector<NewRecord> all;
    for (const auto& [key, value] : records) {
        all.push_back({.key = key, .value = value.empty() ? std::nullopt : std::optional(value)});
    }
    return produce_request(topic, partition, all, now, timeout);
}

std::string encode_produce_probe(std::string_view topic, std::int32_t partition, WallTime now,
                                 std::chrono::milliseconds timeout) {
    return produce_request(topic, partition, {{.key = std::nullopt, .value = ""}}, now, timeout);
}

// A compacted topic rejects a record without a key.
std::string encode_large_produce(std::string_view topic, std::int32_t partition, WallTime now,
                                 std::size_t record_bytes, std::size_t padding) {
    return produce_request(topic, partition,
                           {{.key = "probe", .value = std::string(record_bytes, '.')}}, now,
                           std::chrono::seconds{1}, 1, padding);
}

Result<void> decode_produce(std::string_view body) {
    TRY_VOID(decode_produced(body));
    return {};
}

Result<Produced> decode_produced(std::string_view body) {
    Reader reader(body);
    reader.compact_array(1);
    reader.compact_string();  // topic
    reader.compact_array(1);
    reader.int32();  // partition
    const auto error = reader.int16();
    Produced produced{.offset = reader.int64()};
    reader.int64();  // log append time
    produced.log_start = reader.int64();
    TRY_VOID(reader.failed() ? reader.finish("Produce") : check_error(error, {}));
    return produced;
}

}  // namespace ballast::kafka
