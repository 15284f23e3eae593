#include "coordinator/plan/placement/disk_level.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <utility>

namespace ballast::coordinator {
namespace {

constexpr std::int64_t kDiskTolerance = 20;  // a part of an even one: one of so many
constexpr std::int64_t kNotWorthIt = 100;    // likewise

struct ReplicaOnDisk {
    std::string topic;
    std::int32_t partition;
    std::int64_t bytes;
};

struct Directory {
    std::string path;
    std::int64_t bytes = 0;
    std::int64_t volume = 0;  // its size; 0: not known
    std::int64_t even = 0;    // its part of all bytes, by that
    std::int64_t room = INT64_MAX;
    std::vector<ReplicaOnDisk> replicas;  // the largest first

    std::int64_t excess() const { return bytes - even; }
};

bool is_called(const kafka::LogDir& disk, std::string_view name) {
    while (name.size() > 1 && name.ends_with('/')) {  // as a shell completes it
        name.remove_suffix(1);
    }
    return !name.empty() &&
           (disk.path == name || std::filesystem::path(disk.path).filename() == name);
}

Directory read_directory(const kafka::LogDir& disk, const std::vector<std::string>& exclude) {
    Directory directory{.path = disk.path, .replicas = {}};
    for (const auto& topic : disk.topics) {
        const bool stays = std::ranges::find(exclude, topic.name) != exclude.end();
        for (const auto& partition : topic.partitions) {
            directory.bytes += partition.bytes;
            if (!partition.future && !stays) {
                directory.replicas.push_back({topic.name, partition.index, partition.bytes});
            }
        }
    }
    if (disk.total_bytes > 0) {
        directory.volume = disk.total_bytes;
        directory.room = disk.usable_bytes - disk.total_bytes / kKeptFree;
    }
    std::ranges::sort(directory.replicas, std::greater{}, &ReplicaOnDisk::bytes);
    return directory;
}

// The one that brings both nearest to their parts; not one with which they would only change
// places: a few bytes written later would ask for it back.
std::vector<ReplicaOnDisk>::iterator best_to_move(Directory& most, const Directory& least) {
    const auto wanted = std::min(most.excess(), -least.excess());
    const auto not_worth_it = most.even / kNotWorthIt;
    auto best = most.replicas.end();
    for (auto replica = most.replicas.begin(); replica != most.replicas.end(); ++replica) {
        const bool is_worth_it =
            replica->bytes > not_worth_it && replica->bytes < 2 * wanted - not_worth_it;
        if (is_worth_it && replica->bytes <= least.room &&
            (best == most.replicas.end() ||
             std::abs(replica->bytes - wanted) < std::abs(best->bytes - wanted))) {
            best = replica;
        }
    }
    return best;
}

// What directories that are to be emptied have comes to the others.
void share_out(std::vector<Directory>& directories, const std::vector<Directory>& leaving) {
    double all = 0;
    double volumes = 0;
    bool are_known = true;
    for (const auto& directory : leaving) {
        all += static_cast<double>(directory.bytes);
    }
    for (const auto& directory : directories) {
        all += static_cast<double>(directory.bytes);
        are_known = are_known && directory.volume > 0;
        volumes += static_cast<double>(directory.volume);
    }
    for (auto& directory : directories) {
        const auto part = are_known ? static_cast<double>(directory.volume) / volumes
                                    : 1 / static_cast<double>(directories.size());
        directory.even = static_cast<std::int64_t>(all * part);
    }
}

}  // namespace

const kafka::LogDir* find_directory(const kafka::LogDirs& disks, std::string_view name) {
    const auto found = std::ranges::find_if(
        disks.directories, [&](const kafka::LogDir& disk) { return is_called(disk, name); });
    return found == disks.directories.end() ? nullptr : &*found;
}

bool is_copying(const kafka::LogDirs& disks) {
    return std::ranges::any_of(disks.directories, [](const kafka::LogDir& disk) {
        return std::ranges::any_of(disk.topics, [](const kafka::LogDir::Topic& topic) {
            return std::ranges::any_of(topic.partitions, &kafka::LogDirPartition::future);
        });
    });
}

std::vector<DiskMove> level_disks(const kafka::LogDirs& disks, std::string_view leave,
                                  const std::vector<std::string>& exclude) {
    std::vector<Directory> directories;
    std::vector<Directory> leaving;
    for (const auto& disk : disks.directories) {
        const bool leaves = is_called(disk, leave);
        if (disk.error == 0 && (leaves || !disk.is_cordoned)) {
            (leaves ? leaving : directories).push_back(read_directory(disk, exclude));
        }
    }
    share_out(directories, leaving);
    std::vector<DiskMove> moves;
    const auto move = [&](Directory& from, Directory& to, const ReplicaOnDisk& replica) {
        moves.push_back({.topic = replica.topic,
                         .partition = replica.partition,
                         .from = from.path,
                         .to = to.path,
                         .bytes = replica.bytes});
        from.bytes -= replica.bytes;
        to.bytes += replica.bytes;
        to.room -= replica.bytes;
    };
    for (auto& directory : leaving) {
        for (const auto& replica : directory.replicas) {
            // The emptiest of those that have room for it.
            const auto least = std::ranges::min_element(directories, {}, [&](const Directory& one) {
                return std::pair(replica.bytes > one.room, one.excess());
            });
            if (least != directories.end() && replica.bytes <= least->room) {
                move(directory, *least, replica);
            }
        }
    }
    while (directories.size() > 1) {
        const auto [least, most] = std::ranges::minmax_element(directories, {}, &Directory::excess);
        const auto found = best_to_move(*most, *least);
        if (most->excess() <= most->even / kDiskTolerance || found == most->replicas.end()) {
            break;
        }
        move(*most, *least, *found);
        most->replicas.erase(found);
    }
    std::ranges::sort(moves, std::greater{}, &DiskMove::bytes);
    return moves;
}

}  // namespace ballast::coordinator
