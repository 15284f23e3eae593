// Durable writes that a crash ends.
#pragma once

#include <cerrno>

#include "common/base/files.hpp"

namespace ballast::test {

// Fails, as a crash would, at the given call.
class CrashingCalls final : public FileCalls {
  public:
    explicit CrashingCalls(int calls_until_crash) : left_(calls_until_crash) {}
    bool crashed() const { return crashed_; }

    int open(const std::filesystem::path& file, int flags, mode_t mode) override {
        return step() ? FileCalls::open(file, flags, mode) : -1;
    }
    ssize_t write(int fd, const void* data, std::size_t size) override {
        return step() ? FileCalls::write(fd, data, size) : -1;
    }
    int fsync(int fd) override { return step() ? FileCalls::fsync(fd) : -1; }
    int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
        return step() ? FileCalls::rename(from, to) : -1;
    }
    // A crashed process cleans nothing up.
    int unlink(const std::filesystem::path& file) override {
        return crashed_ ? -1 : FileCalls::unlink(file);
    }

  private:
    int left_;
    bool crashed_ = false;

    bool step() {
        crashed_ = crashed_ || left_-- <= 0;
        errno = EIO;
        return !crashed_;
    }
};

}  // namespace ballast::test
