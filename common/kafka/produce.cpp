#include "common/kafka/produce.hpp"

#include "common/kafka/api.hpp"
#include "common/kafka/batch_checksum.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

// Source: DefaultRecordBatch of Kafka 3.9.
std::string record_batch(std::int64_t timestamp, std::int32_t count, std::string_view records) {
    Writer checked;
    checked.int16(0);          // attributes
    checked.int32(count - 1);  // last offset delta
    checked.int64(timestamp);
    checked.int64(timestamp);
    checked.int64(-1);  // producer ID
    checked.int16(-1);  // producer epoch
    checked.int32(-1);  // sequence
    checked.int32(count);
    checked.raw(records);
    BatchChecksum crc32c;
    crc32c.process_bytes(checked.bytes().data(), checked.bytes().size());
    Writer batch;
    batch.int64(0);  // base offset
    batch.int32(static_cast<std::int32_t>(4 + 1 + 4 + checked.bytes().size()));
    batch.int32(-1);  // leader epoch
    batch.int8(2);    // format
    batch.int32(static_cast<std::int32_t>(crc32c.checksum()));
    batch.raw(checked.bytes());
    return batch.take();
}

std::string produce_request(std::string_view topic, std::int32_t partition, std::int32_t count,
                            std::string_view records, WallTime now,
                            std::chrono::milliseconds timeout) {
    Writer body;
    body.compact_nullable_string(std::nullopt);  // transactional ID
    body.int16(-1);                              // acks
    body.timeout(timeout);
    body.compact_array(1);
    body.compact_string(topic);
    body.compact_array(1);
    body.int32(partition);
    body.compact_bytes(record_batch(
        std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch()).count(),
        count, records));
    body.no_tags();
    body.no_tags();
    body.no_tags();
    return body.take();
}

// The numbers within a record are zigzag encoded.
void write_size(Writer& out, std::size_t size) {
    out.unsigned_varint(static_cast<std::uint32_t>(2 * size));
}

}  // namespace

std::string encode_produce(std::string_view topic, std::int32_t partition,
                           const std::map<std::string, std::string>& records, WallTime now,
                           std::chrono::milliseconds timeout) {
    Writer all;
    std::size_t count = 0;
    for (const auto& [key, value] : records) {
        Writer record;
        record.int16(0);  // attributes and timestamp delta
        write_size(record, count++);
        write_size(record, key.size());
        record.raw(key);
        if (value.empty()) {
            record.unsigned_varint(1);  // null
        } else {
            write_size(record, value.size());
            record.raw(value);
        }
        record.int8(0);  // headers
        write_size(all, record.bytes().size());
        all.raw(record.bytes());
    }
    return produce_request(topic, partition, static_cast<std::int32_t>(count), all.bytes(), now,
                           timeout);
}

std::string encode_produce_probe(std::string_view topic, std::int32_t partition, WallTime now,
                                 std::chrono::milliseconds timeout) {
    // The record has six bytes: no deltas, a null key and an empty value.
    return produce_request(topic, partition, 1, {"\x0c\0\0\0\x01\0\0", 7}, now, timeout);
}

Result<void> decode_produce(std::string_view body) {
    Reader reader(body);
    reader.compact_array(1);
    reader.compact_string();  // topic
    reader.compact_array(1);
    reader.int32();  // partition
    const auto error = reader.int16();
    return reader.failed() ? reader.finish("Produce") : check_error(error, {});
}

}  // namespace ballast::kafka
