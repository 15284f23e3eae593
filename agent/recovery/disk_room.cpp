#include "agent/recovery/disk_room.hpp"

#include <fmt/format.h>

namespace ballast::agent {

bool lacks_room(const DirFacts& dir, std::int64_t needed) {
    return dir.free_bytes >= 0 && dir.free_bytes < needed;
}

std::string room_in_words(const DirFacts& dir, std::int64_t needed) {
    return fmt::format(
        "{} has {} MiB free{}, but {} MiB are needed", dir.path.string(), mebi(dir.free_bytes),
        dir.total_bytes > 0 ? fmt::format(" of {} MiB", mebi(dir.total_bytes)) : "", mebi(needed));
}

}  // namespace ballast::agent
