// The kernel's limit on the memory maps of one process (vm.max_map_count), which a broker with many
// log segments reaches.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string_view>

namespace ballast {

constexpr std::string_view kRaiseMaps =
    "sysctl -w vm.max_map_count=1048576, and the same in /etc/sysctl.d for the next boot";

// Kafka maps the two indexes of a segment; the JVM has about a thousand of its own.
constexpr std::int64_t maps_for_segments(std::int64_t segments) {
    return 2 * segments + 1000;
}

// More than four fifths are taken. False where the limit is not known (0).
constexpr bool are_maps_short(std::int64_t maps, std::int64_t most) {
    return most > 0 && maps > most / 5 * 4;
}

// vm.max_map_count; 0: not known.
std::int64_t read_most_memory_maps();
// Those of a process; 0 where it is gone.
std::int64_t count_memory_maps(pid_t process);

}  // namespace ballast
