// flock(2) as an owned thing: one holder on the machine, released with the process at the latest.
#pragma once

#include <chrono>
#include <filesystem>
#include <string>

#include "common/base/descriptor.hpp"
#include "common/base/result.hpp"

namespace ballast {

class FileLock {
  public:
    // Waits for the lock; creates the file (0600) in a folder that exists. Errors: io.
    static Result<FileLock> wait(const std::filesystem::path& file);
    // The same with a deadline. Errors also: timed_out.
    static Result<FileLock> wait_for(const std::filesystem::path& file, std::chrono::seconds limit);
    // Takes the lock at once and writes our pid into the file. Errors: io; refused where another
    // process holds it, with that process's pid in the message.
    static Result<FileLock> take(const std::filesystem::path& file);

  private:
    explicit FileLock(int fd) : fd_(fd) {}

    Descriptor fd_;
};

// True while some process holds the lock on this file; false where there is no such file.
bool is_locked(const std::filesystem::path& file);

}  // namespace ballast
