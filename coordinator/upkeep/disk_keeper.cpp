#include "coordinator/upkeep/disk_keeper.hpp"

#include <fmt/format.h>

#include <chrono>
#include <cstdint>
#include <string>

#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"

namespace ballast::coordinator {

std::vector<Notice> own_disk_notices(const std::filesystem::path& folder,
                                     const struct statvfs& disk) {
    // SQLite's log takes 4 MiB before it is reused.
    constexpr std::uint64_t kLeastBytes = std::uint64_t{8} << 20U;
    constexpr std::uint64_t kLeastInodes = 16;
    const std::uint64_t free_bytes = disk.f_bavail * disk.f_frsize;
    const bool is_read_only = (disk.f_flag & ST_RDONLY) != 0;
    std::string problem;
    // A file system without a fixed size or number of inodes reports a total of 0.
    if (is_read_only) {
        problem = "is read-only";
    } else if (disk.f_blocks > 0 && free_bytes < kLeastBytes) {
        problem = fmt::format("has {} KiB free", free_bytes >> 10U);
    } else if (disk.f_files > 0 && disk.f_favail < kLeastInodes) {
        problem = fmt::format("has {} free inodes", disk.f_favail);
    } else {
        return {};
    }
    return {Notice{
        .code = "COORDINATOR_DISK_FULL",
        .message = fmt::format("the coordinator's disk at {} {}; no operation or repair can start "
                               "or continue while its journal cannot be written",
                               folder.string(), problem),
        .next_step = is_read_only ? "repair the file system and mount it for writing"
                                  : "enlarge that disk, or delete files that belong to neither "
                                    "Ballast nor Kafka; the coordinator then continues by itself",
        .degrades = true}};
}

boost::asio::awaitable<void> watch_own_disk(UpkeepParts parts, std::filesystem::path folder) {
    for (;;) {
        parts.set_notices(co_await run_blocking(parts.disk, [&folder] {
            struct statvfs disk{};
            return ::statvfs(folder.c_str(), &disk) == 0 ? own_disk_notices(folder, disk)
                                                         : std::vector<Notice>();
        }));
        co_await async_pause(std::chrono::seconds{2});
    }
}

}  // namespace ballast::coordinator
