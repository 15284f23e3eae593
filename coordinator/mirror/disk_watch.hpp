// Decides whether the copy must pause before it fills a disk of the target. Pure.
#pragma once

#include "coordinator/mirror/mirror_state.hpp"

namespace ballast::mirror {

// The copy leaves this part of each disk to the other topics.
inline constexpr std::int64_t kReservedPercent = 10;

// A log directory that holds copies.
struct TargetDisk {
    std::int32_t broker = 0;
    std::string path;
    std::int64_t total_bytes = 0;
    std::int64_t free_bytes = 0;
};

struct TargetDisks {
    std::vector<TargetDisk> told = {};
    std::set<std::int32_t> silent = {};  // These brokers hold copies, but have not told.
};

class DiskWatch {
  public:
    // A disk that was too full counts as such for as long as its broker is silent.
    void update(const TargetDisks& disks);
    bool pauses() const;
    // It replaces the problems that an earlier call has added.
    void report(std::vector<Problem>& problems) const;

  private:
    struct Watched {
        TargetDisk disk;
        bool is_tight = false;
    };

    std::map<std::pair<std::int32_t, std::string>, Watched> disks_;
    bool is_blind_ = false;
};

}  // namespace ballast::mirror
