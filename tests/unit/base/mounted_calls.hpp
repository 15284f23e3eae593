// Makes each directory named "mount" a file system of its own.
#pragma once

#include <cerrno>

#include "common/base/files.hpp"

namespace ballast::test {

class MountedCalls final : public FileCalls {
  public:
    MountedCalls(FileCalls& calls, bool is_own_disk) : calls_(calls), is_own_disk_(is_own_disk) {}

    int fsync(int fd) override { return calls_.fsync(fd); }
    int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
        if (is_own_disk_ && from.string().contains("/mount/") != to.string().contains("/mount/")) {
            errno = EXDEV;
            return -1;
        }
        return calls_.rename(from, to);
    }

  private:
    FileCalls& calls_;
    bool is_own_disk_;
};

}  // namespace ballast::test
