#include "agent/node/replica_copy.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <map>

#include "agent/facts/disk_space.hpp"
#include "agent/facts/durable_folder.hpp"
#include "agent/node/offset_checkpoints.hpp"
#include "common/base/units.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/document/checks.hpp"
#include "common/kafka/segment_check.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;
using SegmentStop = kafka::SegmentCheck::Stop;

// The log cleaner replaces a segment under the same name, so a position belongs to an inode.
struct ReplicaCursor {
    std::int64_t segment = 0;
    std::int64_t inode = 0;
    kafka::SegmentCheck at = {};

    std::string text() const {
        return fmt::format("{}:{}:{}:{}", segment, inode, at.position, at.end_offset);
    }
};

Result<ReplicaCursor> parse_replica_cursor(std::string_view text) {
    std::vector<std::int64_t> numbers;
    for (const auto word : split(text.empty() ? "0:0:0:0" : text, ':')) {
        numbers.push_back(parse_integer(word).value_or(-1));
    }
    if (numbers.size() != 4 || numbers[2] < 0) {
        return fail(ErrorKind::invalid, "/cursor: must be that of the previous response");
    }
    return ReplicaCursor{
        numbers[0], numbers[1], {.position = numbers[2], .end_offset = numbers[3]}};
}

Result<std::map<std::int64_t, fs::path>> list_segments(const fs::path& copy) {
    std::map<std::int64_t, fs::path> segments;
    std::error_code error;
    for (fs::directory_iterator entry(copy, error); !error && entry != fs::directory_iterator();
         entry.increment(error)) {
        const auto base = parse_integer(entry->path().stem().string());
        if (base && entry->path().extension() == ".log") {
            segments[*base] = entry->path();
        }
    }
    if (error || segments.empty()) {
        return std::unexpected(system_error("cannot list the segments of " + copy.string(),
                                            error ? error.value() : ENOENT));
    }
    return segments;
}

std::int64_t bytes_in_folder(const fs::path& folder) {
    std::int64_t bytes = 0;
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator(folder, ignored)) {
        bytes += std::max<std::int64_t>(0, static_cast<std::int64_t>(entry.file_size(ignored)));
    }
    return bytes;
}

// Kafka deletes a directory with this suffix, so a crash cannot leave half a replica.
Result<void> discard_replica(const fs::path& copy, FileCalls& calls) {
    const fs::path doomed = copy.string() + ".ballast-delete";
    TRY_VOID(rename_durably(copy, doomed, calls));
    std::error_code ignored;
    fs::remove_all(doomed, ignored);
    return {};
}

}  // namespace

Result<ReplicaCopy> ReplicaCopy::of(std::string partition, std::vector<fs::path> log_dirs,
                                    fs::path volume, FileCalls& calls) {
    if (!names_partition(partition) || partition.contains('/') ||
        document::has_control_character(partition) || partition == kMetadataLog) {
        return fail(ErrorKind::invalid,
                    "/partition: must be a topic and a number, such as orders-3");
    }
    ReplicaCopy copy;
    copy.partition_ = std::move(partition);
    copy.log_dirs_ = std::move(log_dirs);
    copy.volume_ = std::move(volume);
    copy.calls_ = &calls;
    return copy;
}

Result<fs::path> ReplicaCopy::folder() const {
    for (const auto& dir : log_dirs_) {
        if (std::error_code ignored; fs::is_directory(dir / partition_, ignored)) {
            return dir / partition_;
        }
    }
    return fail(ErrorKind::not_found, "no log directory has a copy of " + partition_);
}

Result<ReplicaCheck> ReplicaCopy::check(const std::string& cursor,
                                        const std::function<bool()>& may_go_on) const {
    TRY(const auto copy, folder());
    TRY(auto place, parse_replica_cursor(cursor));
    // This is read first, so the segments must reach it although the broker keeps writing.
    const auto committed =
        checkpointed_offset(copy.parent_path() / kReplicationCheckpoint, partition_);
    const bool is_compacted =
        checkpointed_offset(copy.parent_path() / kCleanerCheckpoint, partition_) > 0;
    TRY(const auto segments, list_segments(copy));
    auto segment = segments.upper_bound(place.segment);
    for (segment = segment == segments.begin() ? segment : std::prev(segment);
         segment != segments.end(); ++segment) {
        const auto& [base, file] = *segment;
        std::ifstream in(file, std::ios::binary);
        struct stat facts{};
        if (!in || ::stat(file.c_str(), &facts) != 0) {
            if (const int cause = errno; cause != ENOENT) {
                return std::unexpected(system_error("cannot open " + file.string(), cause));
            }
            // Retention or the cleaner has just removed it.
            return ReplicaCheck{.cursor = place.text(), .end_offset = place.at.end_offset};
        }
        if (const auto inode = static_cast<std::int64_t>(facts.st_ino);
            place.segment != base || place.inode != inode) {
            place = {base, inode, {.end_offset = base}};
        }
        while (place.at.stop == SegmentStop::budget) {
            if (!may_go_on()) {
                return ReplicaCheck{.cursor = place.text(), .end_offset = place.at.end_offset};
            }
            place.at = kafka::check_segment(in, place.at, 4 * kMebi);
        }
        const bool is_active = std::next(segment) == segments.end();
        if (place.at.stop == SegmentStop::damage ||
            (is_active ? place.at.end_offset < committed : place.at.stop != SegmentStop::end)) {
            return ReplicaCheck{
                .damage = fmt::format("byte {} of {}", place.at.position, file.string()),
                .end_offset = place.at.end_offset};
        }
        if (!is_active && !is_compacted && place.at.end_offset < std::next(segment)->first) {
            return ReplicaCheck{.damage = "records are missing after " + file.string(),
                                .end_offset = place.at.end_offset};
        }
    }
    return ReplicaCheck{.end_offset = place.at.end_offset};
}

// A broker does not start with a foreign directory inside its log directory.
std::vector<fs::path> ReplicaCopy::places(const fs::path& log_dir) const {
    std::vector<fs::path> found{volume_ / "set-aside", log_dir.string() + ".set-aside"};
    std::erase_if(found, [&](const fs::path& place) {
        return std::ranges::any_of(log_dirs_, [&](const fs::path& dir) {
            return (place / "").string().starts_with((dir / "").string());
        });
    });
    return found;
}

// Only a rename tells whether two paths are on one mount.
Result<ReplicaCopy::Place> ReplicaCopy::choose_place(const fs::path& copy) const {
    const auto probe = copy.parent_path() / ".ballast-move";
    const auto candidates = places(copy.parent_path());
    const auto bytes = bytes_in_folder(copy);
    const auto has_room = [&](const fs::path& dir) {
        const auto space = disk_space(dir);
        return space.free - bytes > std::min(space.total / 10, bytes + 2 * kGibi);
    };
    std::error_code ignored;
    for (const auto& place : candidates) {
        const bool can_rename = std::ofstream(probe) && make_folders(place, kPrivateFolder) &&
                                calls_->rename(probe, place / probe.filename()) == 0;
        for (const auto& left : {probe, place / probe.filename(), place}) {
            fs::remove(left, ignored);  // A directory with earlier copies stays.
        }
        if (can_rename && has_room(copy)) {  // The new copy needs as much space again.
            return Place{place};
        }
    }
    if (!candidates.empty() && candidates.front().parent_path() == volume_ && has_room(volume_)) {
        return Place{candidates.front(), true};
    }
    return fail(ErrorKind::refused,
                fmt::format("the {} MiB of {} can be kept neither beside the log directory nor in "
                            "{}; free up space for a second copy",
                            bytes / kMebi, copy.string(), volume_.string()));
}

Result<void> ReplicaCopy::check_can_set_aside() const {
    TRY(const auto copy, folder());
    TRY_VOID(choose_place(copy));
    return {};
}

// With the cleaner's old offset, the new copy would count as compacted up to there: its tombstones
// would expire, and the values that they delete would stay. The cleaner reads the entries of all
// log directories, but none of a directory that has failed.
Result<void> ReplicaCopy::clear_checkpoints(const fs::path& copy, const fs::path& kept) const {
    for (std::size_t i = 0; i < log_dirs_.size(); ++i) {
        const auto cleared = remove_from_checkpoints(
            log_dirs_[i], partition_, kept / fmt::format("checkpoints.{}", i), *calls_);
        if (!cleared && log_dirs_[i] / partition_ == copy) {
            return cleared;
        }
    }
    return {};
}

Result<fs::path> ReplicaCopy::set_aside(const std::string& tag) const {
    if (auto earlier = find_set_aside(tag); !earlier.empty()) {
        return earlier;
    }
    const auto copied = volume_ / "set-aside" / tag / "copied";
    if (std::error_code ignored; !folder() && fs::exists(copied, ignored)) {
        TRY_VOID(rename_durably(copied, copied.parent_path() / partition_, *calls_));
        return copied.parent_path() / partition_;
    }
    TRY(const auto copy, folder());
    TRY(const auto place, choose_place(copy));
    auto target = place.folder / tag / partition_;
    TRY_VOID(make_folders(target.parent_path(), kPrivateFolder));
    TRY_VOID(sync_folder(place.folder.parent_path(), *calls_));
    TRY_VOID(sync_folder(place.folder, *calls_));
    // This comes first, because the old copy does no harm without its entries.
    TRY_VOID(clear_checkpoints(copy, target.parent_path()));
    if (!place.needs_copy) {
        TRY_VOID(rename_durably(copy, target, *calls_));
        TRY_VOID(sync_folder(copy.parent_path(), *calls_));
        return target;
    }
    // The final name comes last, because it says that the broker no longer has the old copy.
    std::error_code error;
    fs::copy(copy, copied, fs::copy_options::recursive | fs::copy_options::overwrite_existing,
             error);
    if (std::error_code ignored; error) {
        fs::remove_all(copied, ignored);
        return std::unexpected(system_error("cannot copy " + copy.string(), error.value()));
    }
    for (const auto& entry : fs::directory_iterator(copied, error)) {
        TRY_VOID(rename_durably(entry.path(), entry.path(), *calls_));  // This syncs the file.
    }
    TRY_VOID(sync_folder(copied.parent_path(), *calls_));
    TRY_VOID(discard_replica(copy, *calls_));
    TRY_VOID(rename_durably(copied, target, *calls_));
    return target;
}

fs::path ReplicaCopy::find_set_aside(const std::string& tag) const {
    for (const auto& dir : log_dirs_) {
        for (const auto& place : places(dir)) {
            if (std::error_code ignored; fs::exists(place / tag / partition_, ignored)) {
                return place / tag / partition_;
            }
        }
    }
    return {};
}

}  // namespace ballast::agent
