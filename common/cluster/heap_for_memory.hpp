// The heap that follows a memory limit.
#pragma once

#include <algorithm>
#include <cstdint>

#include "common/base/units.hpp"
#include "common/cluster/roles.hpp"

namespace ballast {

// It is half of the limit, because a broker reads and writes through the page cache, and a JVM
// needs metaspace, stacks and buffers. Above the upper bound, only the pauses grow. A very small
// limit keeps a quarter free.
constexpr std::int64_t heap_for_memory(Role role, std::int64_t memory) {
    const bool is_broker = role == Role::kafka;
    const auto half =
        std::clamp(memory / 2, (is_broker ? 256 : 128) * kMebi, (is_broker ? 6 : 4) * kGibi);
    return std::min(half, memory / 4 * 3) / kMebi * kMebi;  // `memory * 3` could overflow.
}

}  // namespace ballast
