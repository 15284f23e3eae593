#include "coordinator/mirror/disk_watch.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/mirror/mirror_report.hpp"

namespace ballast::mirror {

void DiskWatch::update(const TargetDisks& disks) {
    // The gap keeps MirrorMaker from restarting for each deleted segment.
    constexpr std::int64_t kResumingPercent = 12;
    // A fast copy could use up the reserve of a small disk before MirrorMaker has stopped.
    constexpr std::int64_t kReadingsAhead = 3;
    const auto earlier = disks_;
    std::erase_if(disks_,
                  [&](const auto& entry) { return !disks.silent.contains(entry.first.first); });
    for (const auto& disk : disks.told) {
        const auto known = earlier.find({disk.broker, disk.path});
        const auto before = known == earlier.end() ? Watched{disk} : known->second;
        const auto wanted =
            disk.total_bytes / 100 * (before.is_tight ? kResumingPercent : kReservedPercent);
        const bool fills_soon =
            disk.free_bytes / kReadingsAhead < before.disk.free_bytes - disk.free_bytes;
        disks_[{disk.broker, disk.path}] = {disk, disk.free_bytes < wanted || fills_soon};
    }
    is_blind_ = disks.told.empty() && !disks.silent.empty();
}

bool DiskWatch::pauses() const {
    return std::ranges::any_of(disks_, [](const auto& entry) { return entry.second.is_tight; });
}

void DiskWatch::report(std::vector<Problem>& problems) const {
    std::erase_if(problems, [](const Problem& problem) {
        return problem.code == kMirrorPaused || problem.code == kSpaceUnknown;
    });
    std::vector<std::string> tight;
    for (const auto& [key, watched] : disks_) {
        if (const auto& disk = watched.disk; watched.is_tight) {
            tight.push_back(
                fmt::format("{} of broker {} ({} % free)", disk.path, disk.broker,
                            disk.free_bytes / std::max<std::int64_t>(disk.total_bytes / 100, 1)));
        }
    }
    add_problem(problems, kMirrorPaused,
                "nothing is copied, because these disks of this cluster would fill up", tight);
    if (is_blind_) {
        problems.push_back({kSpaceUnknown,
                            "no broker of this cluster tells its free space, so the copy cannot "
                            "pause before the disks are full"});
    }
}

}  // namespace ballast::mirror
