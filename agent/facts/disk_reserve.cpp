#include "agent/facts/disk_reserve.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <utility>

#include "agent/facts/disk_space.hpp"
#include "agent/facts/durable_folder.hpp"
#include "agent/recovery/disk_room.hpp"
#include "common/base/units.hpp"
#include "common/cluster/partition_name.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;
constexpr std::int64_t kMostReserve = 256 * kMebi;

struct ReserveFiles {
    fs::path reserve;
    fs::path unfinished;
};

ReserveFiles reserve_of(const fs::path& volume) {
    return {volume / "state" / "reserve", volume / "state" / ".reserve.tmp"};
}
ReserveFiles reserve_in(const fs::path& log_dir) {
    return {log_dir / kLogDirReserve, log_dir / (std::string(kLogDirReserve) + ".tmp")};
}

// What deleting it would free; a file with holes frees less than its length.
std::int64_t allocated_bytes(const fs::path& file) {
    constexpr std::int64_t kStatBlock = 512;
    struct stat facts{};
    return ::lstat(file.c_str(), &facts) == 0 && S_ISREG(facts.st_mode)
               ? facts.st_blocks * kStatBlock
               : 0;
}

std::optional<dev_t> device_of(const fs::path& path) {
    struct stat facts{};
    return ::stat(nearest_existing(path).c_str(), &facts) == 0 ? std::optional(facts.st_dev)
                                                               : std::nullopt;
}

// The first of the dirs on the volume's own file system; null: none.
const DirFacts* dir_beside(const fs::path& volume, std::span<const DirFacts> dirs) {
    const auto own = device_of(volume);
    const auto at =
        std::ranges::find_if(dirs, [&](const DirFacts& dir) { return device_of(dir.path) == own; });
    return own && at != dirs.end() ? &*at : nullptr;
}

// False where the file system cannot do it or has no room: then there is no reserve.
Result<bool> allocate(int fd, const fs::path& file, std::int64_t size) {
    while (::fallocate(fd, 0, 0, size) != 0) {
        switch (errno) {
            case EINTR:
                continue;
            case EOPNOTSUPP:
            case ENOSYS:
            case ENOSPC:
            case EDQUOT:
                return false;
            default:
                return std::unexpected(system_error("cannot allocate " + file.string(), errno));
        }
    }
    return true;
}

Result<bool> write_unfinished(const fs::path& file, std::int64_t size, FileCalls& calls) {
    const int fd = calls.open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (fd < 0) {
        return std::unexpected(system_error("cannot create " + file.string(), errno));
    }
    auto done = allocate(fd, file, size);
    if (done && *done && calls.fsync(fd) != 0) {
        done = std::unexpected(system_error("cannot sync " + file.string(), errno));
    }
    if (calls.close(fd) != 0 && done && *done) {
        done = std::unexpected(system_error("cannot close " + file.string(), errno));
    }
    return done;
}

// Never makes it longer.
Result<void> cut(const fs::path& file, std::int64_t size, FileCalls& calls) {
    const int fd = calls.open(file, O_WRONLY | O_CLOEXEC | O_NOFOLLOW, 0);
    struct stat facts{};
    int error = fd < 0 || ::fstat(fd, &facts) != 0 ? errno : 0;
    if (error == 0 && facts.st_size > size &&
        (::ftruncate(fd, size) != 0 || calls.fsync(fd) != 0)) {
        error = errno;
    }
    if (fd >= 0) {
        calls.close(fd);
    }
    return error == 0 ? Result<void>()
                      : std::unexpected(system_error("cannot truncate " + file.string(), error));
}

Result<std::int64_t> fill_reserve(const ReserveFiles& files, const StartFacts& facts,
                                  const DirFacts* dir, FileCalls& calls) {
    const auto& [reserve, unfinished] = files;
    if (calls.unlink(unfinished) != 0 && errno != ENOENT) {
        return std::unexpected(system_error("cannot remove " + unfinished.string(), errno));
    }
    const auto present = allocated_bytes(reserve);
    if (dir == nullptr) {
        return present;
    }
    // Rounded up, with what the agent writes between the end of a JVM and the next start.
    const auto least = 2 * facts.floor_bytes + kJournalRoom + 3 * kMebi - 1;
    const auto size =
        std::max(least, std::min(kMostReserve, dir->total_bytes / 100)) / kMebi * kMebi;
    if (present >= size || dir->total_bytes <= 0 ||
        dir->free_bytes - size < (present > 0 ? 1 : 4) * facts.needed_free_bytes) {
        return present;
    }
    const auto written = write_unfinished(unfinished, size, calls);
    if (!written || !*written) {
        calls.unlink(unfinished);
        return written ? Result<std::int64_t>(present) : std::unexpected(written.error());
    }
    if (calls.rename(unfinished, reserve) != 0) {
        const int error = errno;
        calls.unlink(unfinished);
        return std::unexpected(system_error("cannot create " + reserve.string(), error));
    }
    TRY_VOID(sync_folder(reserve.parent_path(), calls));
    return allocated_bytes(reserve);
}

Result<std::int64_t> shrink_reserve(const ReserveFiles& files, std::int64_t keep,
                                    FileCalls& calls) {
    std::int64_t freed = 0;
    for (const auto& [file, kept] :
         {std::pair(files.reserve, keep), std::pair(files.unfinished, std::int64_t{0})}) {
        const auto bytes = allocated_bytes(file);
        if (kept > 0 && bytes > 0) {
            TRY_VOID(cut(file, kept, calls));
            freed += bytes - allocated_bytes(file);
        } else if (calls.unlink(file) == 0) {
            freed += bytes;
        } else if (errno != ENOENT) {
            return std::unexpected(system_error("cannot remove " + file.string(), errno));
        }
    }
    TRY_VOID(sync_folder(files.reserve.parent_path(), calls));
    return freed;
}

}  // namespace

std::int64_t reserve_bytes(const fs::path& volume) {
    return allocated_bytes(reserve_of(volume).reserve);
}

bool reserve_helps(const fs::path& volume, std::span<const DirFacts> dirs) {
    return dir_beside(volume, dirs) != nullptr;
}

Result<std::int64_t> make_reserve(const StartFacts& facts, const fs::path& volume,
                                  FileCalls& calls) {
    return fill_reserve(reserve_of(volume), facts, dir_beside(volume, facts.dirs), calls);
}

Result<std::int64_t> give_back_reserve(const fs::path& volume, std::int64_t keep,
                                       FileCalls& calls) {
    return shrink_reserve(reserve_of(volume), keep, calls);
}

void find_log_dir_reserves(const fs::path& volume, std::span<DirFacts> dirs) {
    for (const auto& holder : dirs) {
        const auto device = device_of(holder.path);
        if (!holder.meta || !device || device == device_of(volume)) {
            continue;
        }
        const auto bytes = allocated_bytes(reserve_in(holder.path).reserve);
        for (auto& dir : dirs) {
            if ((dir.reserve_holder.empty() || bytes > dir.own_reserve_bytes) &&
                device_of(dir.path) == device) {
                dir.reserve_holder = holder.path;
                dir.own_reserve_bytes = bytes;
            }
        }
    }
}

// One failed disk must not leave the others without a reserve.
Result<void> make_log_dir_reserves(const StartFacts& facts, FileCalls& calls) {
    Result<void> outcome;
    for (const auto& dir : facts.dirs) {
        if (dir.path != dir.reserve_holder) {
            continue;
        }
        if (const auto made = fill_reserve(reserve_in(dir.path), facts, &dir, calls); !made) {
            outcome = std::unexpected(made.error());
        }
    }
    return outcome;
}

Result<std::int64_t> give_back_log_dir_reserve(const fs::path& holder, std::int64_t keep,
                                               FileCalls& calls) {
    return shrink_reserve(reserve_in(holder), keep, calls);
}

bool make_room_for_journal(const fs::path& volume, FileCalls& calls) {
    const auto present = reserve_bytes(volume);
    const auto free = disk_space(volume).free;
    if (present == 0 || free < 0 || free >= kMebi) {
        return false;
    }
    return give_back_reserve(volume, std::max<std::int64_t>(0, present - kMebi), calls)
               .value_or(0) > 0;
}

}  // namespace ballast::agent
