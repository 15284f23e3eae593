#include "agent/symptoms/disk_probes.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <system_error>
#include <thread>

#include "agent/facts/disk_space.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kProbePeriod{3};
constexpr std::size_t kRecentProbes = 5;

}  // namespace

// A write that fails is the subject of other conditions.
std::chrono::milliseconds DiskProbes::time_synced_write(const std::filesystem::path& directory) {
    const SystemClock clock;
    const auto began = clock.steady();
    (void)write_probe(directory);
    return std::chrono::ceil<std::chrono::milliseconds>(clock.steady() - began);
}

// A sync can wait long behind the writeback of a rebalance. The kernel's counters are in memory
// (Documentation/block/stat.rst); a file system without a block device has none.
bool DiskProbes::is_device_busy(Probe& probe, SteadyTime now) {
    constexpr std::size_t kWritesCompleted = 4;
    constexpr std::chrono::seconds kWroteRecently{5};
    const auto device = probe.running->device.load();
    const auto text =
        read_file(fmt::format("/sys/dev/block/{}:{}/stat", major(device), minor(device)))
            .value_or("");
    auto fields = split(text, ' ');
    std::erase(fields, "");
    if (fields.size() > kWritesCompleted) {
        const auto before = std::exchange(probe.device_writes, fields[kWritesCompleted]);
        if (!before.empty() && before != probe.device_writes) {
            probe.device_wrote = now;
        }
    }
    return probe.device_wrote && now - *probe.device_wrote <= kWroteRecently;
}

void DiskProbes::begin(const std::filesystem::path& directory, Probe& probe, SteadyTime now) const {
    probe.began = now;
    probe.device_writes.clear();
    probe.device_wrote.reset();
    auto result = std::make_shared<Running>();
    try {
        std::thread([write = write_, directory, result] {
            if (struct stat status{}; ::stat(directory.c_str(), &status) == 0) {
                result->device = status.st_dev;
            }
            result->milliseconds = write(directory).count();
        }).detach();
        probe.running = std::move(result);
    } catch (const std::system_error&) {
        probe.recent.clear();  // There is no thread to be had, so the disk's speed is not known.
    }
}

std::vector<agent_api::DiskTiming> DiskProbes::update(
    const std::vector<std::filesystem::path>& directories, SteadyTime now) {
    for (auto& [directory, probe] : probes_) {
        if (probe.running && probe.running->milliseconds >= 0) {
            probe.recent.emplace_back(std::exchange(probe.running, nullptr)->milliseconds.load());
            if (probe.recent.size() > kRecentProbes) {
                probe.recent.pop_front();
            }
        }
    }
    std::erase_if(probes_, [&](const auto& entry) {
        return !entry.second.running && std::ranges::count(directories, entry.first) == 0;
    });
    for (const auto& directory : directories) {
        const auto [entry, is_new] = probes_.try_emplace(directory);
        if (auto& probe = entry->second;
            is_new || (!probe.running && now - probe.began >= kProbePeriod)) {
            begin(directory, probe, now);
        }
    }
    std::vector<agent_api::DiskTiming> timings;
    for (auto& [directory, probe] : probes_) {
        auto& timing = timings.emplace_back(directory.string());
        if (probe.running) {
            timing.waiting = std::chrono::floor<std::chrono::milliseconds>(now - probe.began);
            timing.is_busy = timing.waiting >= kProbePeriod && is_device_busy(probe, now);
            timing.is_idle = !timing.is_busy && !probe.device_writes.empty();
        }
        if (probe.recent.size() == kRecentProbes) {
            timing.shortest = std::ranges::min(probe.recent);
        }
    }
    return timings;
}

std::vector<agent_api::Symptom> find_hung_disks(const std::vector<agent_api::DiskTiming>& disks) {
    std::vector<agent_api::Symptom> found;
    for (const auto& disk : disks) {
        if (disk.waiting >= (disk.is_busy ? kBusyDiskHungAfter : kHungAfter)) {
            found.push_back(
                {.code = agent_api::kDiskHung,
                 .severity = agent_api::kWarning,
                 .reason = fmt::format("a test write in {} has not returned for {}", disk.path,
                                       format_duration(disk.waiting)),
                 .next_step =
                     "check the disk (dmesg, iostat -x, the status of the storage system)"});
        }
    }
    return found;
}

}  // namespace ballast::agent
