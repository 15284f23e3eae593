#include "common/kafka/fetch.hpp"

#include <algorithm>
#include <limits>
#include "common/kafka/api.hpp"
#include "common/kafka/codec.hpp"
#include "common/kafka/decompress.hpp"
#include "common/kafka/metadata_log.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

// Source: https://kafka.apache.org/documentation/#recordbatch
struct BatchHead {
    static constexpr unsigned kCodec = 0x07;
    static constexpr unsigned kLogAppendTime = 0x08;
    static constexpr unsigned kTransactional = 0x10;
    static constexpr unsigned kMarkers = 0x20;

    std::int64_t first_offset = 0;
    unsigned attributes = 0;
    std::int64_t end_offset = 0;
    std::int64_t first_timestamp = 0;
    std::int64_t last_timestamp = 0;
    std::int64_t producer = 0;
    std::int32_t records = 0;
};

// Producers choose their timestamps, so the sum may overflow.
std::int64_t wrapping_sum(std::int64_t base, std::int64_t delta) {
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(base) +
                                     static_cast<std::uint64_t>(delta));
}

std::int64_t read_varlong(Reader& in) {
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 64; shift += 7) {
        const auto byte = static_cast<std::uint8_t>(in.int8());
        value |= std::uint64_t{byte & 0x7FU} << shift;
        if (byte < 0x80U) {
            return static_cast<std::int64_t>((value >> 1U) ^ (0U - (value & 1U)));
        }
    }
    in.set_error("a number is too long");
    return 0;
}

FetchedRecord::Bytes read_sized(Reader& in) {
    const auto size = read_varlong(in);
    return size < 0 ? std::nullopt : std::optional(in.raw(static_cast<std::size_t>(size)));
}

Result<BatchHead> read_batch_head(std::int64_t first_offset, Reader& in) {
    in.int32();  // leader epoch
    if (in.int8() != 2) {
        return fail(ErrorKind::invalid,
                    "the records have a format from before Kafka 0.11, which Ballast cannot read");
    }
    in.int32();  // checksum
    BatchHead head{.first_offset = first_offset,
                   .attributes = static_cast<std::uint16_t>(in.int16())};
    head.end_offset = wrapping_sum(first_offset, std::int64_t{in.int32()} + 1);
    head.first_timestamp = in.int64();
    head.last_timestamp = in.int64();
    head.producer = in.int64();
    in.raw(2 + 4);  // producer epoch and sequence
    head.records = in.int32();
    if (in.failed()) {
        TRY_VOID(in.finish("a record batch"));
    }
    return head;
}

Result<FetchedRecord> read_record(const BatchHead& head, Reader in) {
    constexpr std::size_t kMostHeaders = 100;
    FetchedRecord record{.transactional = (head.attributes & BatchHead::kTransactional) != 0};
    in.int8();  // attributes
    const auto created = wrapping_sum(head.first_timestamp, read_varlong(in));
    record.timestamp =
        (head.attributes & BatchHead::kLogAppendTime) != 0 ? head.last_timestamp : created;
    record.offset = wrapping_sum(head.first_offset, read_varlong(in));
    record.key = read_sized(in);
    record.value = read_sized(in);
    for (auto left = read_varlong(in); left > 0 && !in.failed(); --left) {
        const auto name = read_sized(in).value_or("");
        const auto value = read_sized(in);
        if (record.headers.size() < kMostHeaders) {
            record.headers.emplace_back(name, value);
        }
    }
    TRY_VOID(in.finish("a record"));
    return record;
}

// Batches must be passed in order, because a marker ends its producer's transaction.
bool track_aborted(const BatchHead& head, AbortedTransactions& aborted) {
    const auto first =
        aborted.lower_bound({head.producer, std::numeric_limits<std::int64_t>::min()});
    const auto last = aborted.lower_bound({head.producer, head.end_offset});
    if ((head.attributes & BatchHead::kMarkers) != 0) {
        aborted.erase(first, last);
        return false;
    }
    return (head.attributes & BatchHead::kTransactional) != 0 && first != last;
}

}  // namespace

BatchSample sample_batches(std::string_view batches) {
    BatchSample sample;
    while (const auto start = BatchStart::read(batches)) {
        batches.remove_prefix(BatchStart::kSize);
        const auto size = static_cast<std::uint32_t>(start->size);
        Reader batch(batches.substr(0, size));
        const auto head = read_batch_head(0, batch);
        if (size > batches.size() || !head) {
            break;
        }
        batches.remove_prefix(size);
        sample.bytes += static_cast<std::int64_t>(BatchStart::kSize + size);
        sample.offsets += head->end_offset;
        const auto codec = static_cast<Codec>(head->attributes & BatchHead::kCodec);
        sample.codec = codec == Codec::none ? sample.codec : codec;
    }
    return sample;
}

Result<std::int64_t> visit_records(std::string_view batches, std::int64_t from,
                                   const std::function<bool(const FetchedRecord&)>& visit,
                                   AbortedTransactions aborted) {
    while (const auto start = BatchStart::read(batches)) {
        batches.remove_prefix(BatchStart::kSize);
        const auto size = static_cast<std::uint32_t>(start->size);
        if (size > batches.size()) {
            break;  // The broker cuts off the last batch at the size limit.
        }
        Reader batch(batches.substr(0, size));
        batches.remove_prefix(size);
        TRY(const auto head, read_batch_head(start->first_offset, batch));
        const bool is_aborted = track_aborted(head, aborted);
        if ((head.attributes & BatchHead::kMarkers) == 0 && head.records > 0) {
            TRY(const auto bytes,
                decompress(static_cast<Codec>(head.attributes & BatchHead::kCodec),
                           batch.raw(batch.remaining())));
            Reader records(bytes);
            for (auto left = head.records; left > 0; --left) {
                TRY(auto record, read_record(head, Reader(read_sized(records).value_or(""))));
                record.aborted = is_aborted;
                if (record.offset >= from && !visit(record)) {
                    return wrapping_sum(record.offset, 1);
                }
            }
        }
        from = std::max(from, head.end_offset);
    }
    return from;
}

}  // namespace ballast::kafka
