// Source: DefaultRecordBatch and LegacyRecord of Kafka 3.9.
#include "common/kafka/segment_check.hpp"

#include <algorithm>
#include <array>
#include <boost/crc.hpp>
#include <limits>
#include <string>

#include "common/kafka/batch_checksum.hpp"
#include "common/kafka/metadata_log.hpp"

namespace ballast::kafka {
namespace {

using Stop = SegmentCheck::Stop;

// `first` has been read already, and `left` bytes follow it.
template <class Checksum>
Stop verify_checksum(std::istream& in, std::string_view first, std::int64_t left,
                     std::int32_t expected, std::string& buffer) {
    Checksum checksum;
    checksum.process_bytes(first.data(), first.size());
    while (left > 0) {
        const auto size = std::min<std::int64_t>(left, std::ssize(buffer));
        if (!in.read(buffer.data(), size)) {
            return Stop::no_batch;
        }
        checksum.process_bytes(buffer.data(), static_cast<std::size_t>(size));
        left -= size;
    }
    return checksum.checksum() == static_cast<std::uint32_t>(expected) ? Stop::budget
                                                                       : Stop::damage;
}

Stop check_next_batch(std::istream& in, SegmentCheck& check, std::string& buffer) {
    constexpr std::int32_t kSmallest = 14;  // This is an empty record of format 0.
    std::array<char, BatchStart::kSize + kSmallest + 1> bytes{};
    if (!in.read(bytes.data(), BatchStart::kSize)) {
        return in.gcount() == 0 ? Stop::end : Stop::no_batch;
    }
    Reader head(std::string_view(bytes.data(), bytes.size()));
    const auto offset = head.int64();
    const auto size = head.int32();
    const auto taken = std::min(size, kSmallest + 1);
    if (size < kSmallest || !in.read(&bytes[BatchStart::kSize], taken)) {
        return Stop::no_batch;
    }
    const std::string_view start(&bytes[BatchStart::kSize], static_cast<std::size_t>(taken));
    const auto legacy_checksum = head.int32();
    const bool is_legacy = head.int8() != 2;
    const auto checksum = head.int32();
    head.int16();  // the attributes
    const auto last_delta = is_legacy ? 0 : head.int32();
    // No checksum covers the offset.
    if (offset < check.end_offset || offset > std::numeric_limits<std::int64_t>::max() / 2) {
        return Stop::damage;
    }
    const auto stop = is_legacy ? verify_checksum<boost::crc_32_type>(
                                      in, start.substr(4), size - taken, legacy_checksum, buffer)
                                : verify_checksum<BatchChecksum>(in, start.substr(4 + 1 + 4),
                                                                 size - taken, checksum, buffer);
    if (stop == Stop::budget) {
        check.position += static_cast<std::int64_t>(BatchStart::kSize) + size;
        check.end_offset = offset + last_delta + 1;
    }
    return stop;
}

}  // namespace

SegmentCheck check_segment(std::istream& segment, SegmentCheck from, std::int64_t budget) {
    std::string buffer(std::size_t{64} << 10U, '\0');
    SegmentCheck check{.position = from.position, .end_offset = from.end_offset};
    segment.seekg(from.position);
    while (check.stop == Stop::budget && check.position - from.position < budget) {
        check.stop = check_next_batch(segment, check, buffer);
    }
    check.stop = segment.bad() ? Stop::damage : check.stop;
    return check;
}

}  // namespace ballast::kafka
