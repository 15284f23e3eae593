// Writes an uncompressed record batch that has no producer. Only for .cpp files of this folder.
// Source: DefaultRecordBatch of Kafka 3.9.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "common/kafka/metadata_log.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {

struct NewRecord {
    std::optional<std::string> key;
    std::optional<std::string> value;
};

struct NewBatch {
    std::int64_t time_ms = 0;
    std::int64_t first_offset = 0;
    std::int32_t leader_epoch = -1;
    bool is_control = false;
};

// Varints of record batches are zigzag: 0, -1, 1, -2, ...
inline void write_zigzag(Writer& out, std::int32_t value) {
    out.unsigned_varint(static_cast<std::uint32_t>(value) << 1U ^
                        static_cast<std::uint32_t>(value >> 31));
}

inline void write_sized(Writer& out, const std::optional<std::string>& bytes) {
    write_zigzag(out, bytes ? static_cast<std::int32_t>(bytes->size()) : -1);
    out.raw(bytes.value_or(""));
}

inline std::string encode_batch(const NewBatch& batch, std::span<const NewRecord> records) {
    constexpr std::int16_t kControlBatch = 0x20;
    constexpr std::size_t kBefore = 4 + 1 + 4;  // what the length counts and the checksum does not
    const auto count = static_cast<std::int32_t>(records.size());
    Writer checked;  // all that the checksum is of
    checked.int16(batch.is_control ? kControlBatch : 0);
    checked.int32(count - 1);      // last offset delta
    checked.int64(batch.time_ms);  // of the first record
    checked.int64(batch.time_ms);  // of the last
    checked.int64(-1);             // producer ID
    checked.int16(-1);             // producer epoch
    checked.int32(-1);             // sequence
    checked.int32(count);
    for (std::int32_t delta = 0; const auto& [key, value] : records) {
        Writer record;
        record.int16(0);  // attributes and timestamp delta
        write_zigzag(record, delta++);
        write_sized(record, key);
        write_sized(record, value);
        record.int8(0);  // headers
        write_sized(checked, record.take());
    }
    Writer out;
    out.int64(batch.first_offset);
    out.int32(static_cast<std::int32_t>(kBefore + checked.bytes().size()));
    out.int32(batch.leader_epoch);
    out.int8(2);  // format
    out.int32(static_cast<std::int32_t>(crc32c(checked.bytes())));
    out.raw(checked.bytes());
    return out.take();
}

}  // namespace ballast::kafka
