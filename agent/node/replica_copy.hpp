// A broker's copy of one partition on its disks. Everything here blocks.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "common/base/files.hpp"

namespace ballast::agent {

struct ReplicaCheck {
    std::string cursor =
        {};  // The next call continues there. It is empty once the check has ended.
    std::string damage = {};
    std::int64_t end_offset = 0;  // The records before it are sound.
};

class ReplicaCopy {
  public:
    // `partition` is a name such as "orders-3". Errors: invalid.
    static Result<ReplicaCopy> of(std::string partition,
                                  std::vector<std::filesystem::path> log_dirs,
                                  std::filesystem::path volume, FileCalls& calls = system_files());

    // Verifies the checksums for as long as `may_go_on` allows, also while the broker runs.
    // Errors: not_found, invalid (the cursor), io.
    Result<ReplicaCheck> check(const std::string& cursor,
                               const std::function<bool()>& may_go_on) const;

    // Errors: not_found, refused (there is no place for the copy).
    Result<void> check_can_set_aside() const;
    // Moves the copy out of the log directory, to a name with this tag, and removes it from Kafka's
    // checkpoint files, whose originals are kept beside it. After a crash at any step, it is whole
    // in at least one of the two places. No JVM may run. Errors: as above, io.
    Result<std::filesystem::path> set_aside(const std::string& tag) const;
    // Returns an empty path if nothing was set aside with this tag.
    std::filesystem::path find_set_aside(const std::string& tag) const;

  private:
    struct Place {
        std::filesystem::path folder;
        bool needs_copy = false;
    };

    std::string partition_;
    std::vector<std::filesystem::path> log_dirs_;
    std::filesystem::path volume_;
    FileCalls* calls_ = nullptr;

    Result<std::filesystem::path> folder() const;
    std::vector<std::filesystem::path> places(const std::filesystem::path& log_dir) const;
    Result<Place> choose_place(const std::filesystem::path& copy) const;
    Result<void> clear_checkpoints(const std::filesystem::path& copy,
                                   const std::filesystem::path& kept) const;
};

}  // namespace ballast::agent
