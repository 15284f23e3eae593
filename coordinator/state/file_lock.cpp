#include "coordinator/state/file_lock.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

Result<int> open_lock(const std::filesystem::path& file) {
    const int fd = ::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, kPrivateFile);
    if (fd < 0) {
        return std::unexpected(system_error("cannot open " + file.string(), errno));
    }
    return fd;
}

int flock_again(int fd, int operation) {
    return static_cast<int>(TEMP_FAILURE_RETRY(::flock(fd, operation)));
}

}  // namespace

Result<FileLock> FileLock::wait(const std::filesystem::path& file) {
    TRY(const int fd, open_lock(file));
    FileLock lock(fd);
    if (flock_again(fd, LOCK_EX) != 0) {
        return std::unexpected(system_error("cannot lock " + file.string(), errno));
    }
    return lock;
}

Result<FileLock> FileLock::wait_for(const std::filesystem::path& file, std::chrono::seconds limit) {
    constexpr int kPauseMilliseconds = 10;  // flock() has no timeout of its own.
    TRY(const int fd, open_lock(file));
    FileLock lock(fd);
    const auto deadline = SystemClock().steady() + limit;
    while (flock_again(fd, LOCK_EX | LOCK_NB) != 0) {
        if (errno != EWOULDBLOCK) {
            return std::unexpected(system_error("cannot lock " + file.string(), errno));
        }
        if (SystemClock().steady() > deadline) {
            return fail(ErrorKind::timed_out, file.string() + " is still locked");
        }
        ::poll(nullptr, 0, kPauseMilliseconds);
    }
    return lock;
}

Result<FileLock> FileLock::take(const std::filesystem::path& file) {
    TRY(const int fd, open_lock(file));
    FileLock lock(fd);
    if (flock_again(fd, LOCK_EX | LOCK_NB) != 0) {
        if (errno != EWOULDBLOCK) {
            return std::unexpected(system_error("cannot lock " + file.string(), errno));
        }
        const auto holder = read_file(file, 64).value_or("");
        return fail(ErrorKind::refused,
                    "process " + std::string(trim(holder)) + " holds the lock " + file.string());
    }
    const std::string pid = std::to_string(::getpid()) + "\n";
    // Over what is there, then cut: that needs no room on a full disk.
    if (::pwrite(fd, pid.data(), pid.size(), 0) != static_cast<ssize_t>(pid.size()) ||
        ::ftruncate(fd, static_cast<off_t>(pid.size())) != 0) {
        return std::unexpected(system_error("cannot write " + file.string(), errno));
    }
    return lock;
}

bool is_locked(const std::filesystem::path& file) {
    const Descriptor lock(::open(file.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW));
    return lock.is_open() && flock_again(lock.get(), LOCK_SH | LOCK_NB) != 0 &&
           errno == EWOULDBLOCK;
}

}  // namespace ballast
