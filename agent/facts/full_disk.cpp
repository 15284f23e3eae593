#include "agent/facts/full_disk.hpp"

#include <fcntl.h>

#include <cerrno>

#include "agent/facts/durable_folder.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

fs::path tried(const fs::path& volume) {
    return volume / "state" / "full-disk-tried";
}
fs::path failed(const fs::path& volume) {
    return volume / "state" / "full-disk-failed";
}

bool is_there(const fs::path& file) {
    std::error_code ignored;
    return fs::exists(fs::symlink_status(file, ignored));
}

}  // namespace

FullDisk full_disk(const fs::path& volume) {
    if (is_there(failed(volume))) {
        return FullDisk::failed;
    }
    return is_there(tried(volume)) ? FullDisk::tried : FullDisk::untried;
}

Result<void> try_full_disk(const fs::path& volume, FileCalls& calls) {
    const auto file = tried(volume);
    const int fd = calls.open(file, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    if (fd < 0 || calls.close(fd) != 0) {
        return std::unexpected(system_error("cannot create " + file.string(), errno));
    }
    if (calls.unlink(failed(volume)) != 0 && errno != ENOENT) {
        return std::unexpected(system_error("cannot remove " + failed(volume).string(), errno));
    }
    return sync_folder(file.parent_path(), calls);
}

Result<void> end_full_disk_try(const fs::path& volume, FileCalls& calls) {
    const auto file = tried(volume);
    if (calls.rename(file, failed(volume)) != 0) {
        return errno == ENOENT
                   ? Result<void>()
                   : std::unexpected(system_error("cannot rename " + file.string(), errno));
    }
    return sync_folder(file.parent_path(), calls);
}

Result<void> forget_full_disk(const fs::path& volume, FileCalls& calls) {
    if (full_disk(volume) == FullDisk::untried) {
        return {};
    }
    for (const auto& file : {tried(volume), failed(volume)}) {
        if (calls.unlink(file) != 0 && errno != ENOENT) {
            return std::unexpected(system_error("cannot remove " + file.string(), errno));
        }
    }
    return sync_folder(volume / "state", calls);
}

}  // namespace ballast::agent
