// An open file, socket or process descriptor that is closed on every path.
#pragma once

#include <filesystem>
#include <functional>
#include <string_view>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/result.hpp"

namespace ballast {

class Descriptor {
  public:
    explicit Descriptor(int fd = -1, FileCalls& calls = system_files()) : fd_(fd), calls_(&calls) {}
    Descriptor(Descriptor&& other) noexcept
        : fd_(std::exchange(other.fd_, -1)), calls_(other.calls_) {}
    Descriptor& operator=(Descriptor&& other) noexcept {
        std::swap(fd_, other.fd_);
        std::swap(calls_, other.calls_);
        return *this;
    }
    ~Descriptor() { close(); }

    bool is_open() const { return fd_ >= 0; }
    int get() const { return fd_; }
    // Unlike the destructor, this reports an error, as close(2) does.
    int close() { return is_open() ? calls_->close(std::exchange(fd_, -1)) : 0; }
    // If this returns false, errno has the reason.
    bool write_all(std::string_view bytes) const;
    // Passes the rest of the file to `take` in pieces of up to 64 KiB. `name` is for errors.
    Result<void> read_all(const std::filesystem::path& name,
                          const std::function<Result<void>(std::string_view)>& take) const;

  private:
    int fd_;
    FileCalls* calls_;
};

}  // namespace ballast
