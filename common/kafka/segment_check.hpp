// Verifies the checksums of a log segment in constant memory, without decoding its records.
#pragma once

#include <cstdint>
#include <istream>

namespace ballast::kafka {

struct SegmentCheck {
    enum class Stop : std::uint8_t {
        budget,
        end,
        no_batch,  // What follows is no complete batch. That is normal while the broker writes.
        damage,
    };
    std::int64_t position = 0;    // The bytes before it are valid.
    std::int64_t end_offset = 0;  // This is the offset after the last valid batch.
    Stop stop = Stop::budget;
};

// Continues at `from`, and stops at the first batch boundary after `budget` bytes.
SegmentCheck check_segment(std::istream& segment, SegmentCheck from, std::int64_t budget);

}  // namespace ballast::kafka
