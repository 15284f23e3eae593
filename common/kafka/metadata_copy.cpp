// Source: DefaultRecordBatch, Snapshots and the schema VotersRecord of Kafka 3.9.
#include "common/kafka/metadata_copy.hpp"

#include <algorithm>
#include <fstream>
#include <limits>
#include <optional>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast::kafka {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kOffsetDigits = 20;
constexpr std::size_t kEpochDigits = 10;

struct CopyFile {
    fs::path path;
    std::int64_t offset = 0;
    std::int64_t size = 0;
};

struct CopyFiles {
    std::optional<CopyFile> snapshot;
    std::vector<CopyFile> segments;  // They are in order, and none is empty.
};

struct CheckedBatch {
    std::int64_t first_offset = 0;
    std::int64_t end_offset = 0;
    std::int32_t epoch = 0;
    std::int64_t time_ms = 0;
    std::string bytes = {};
};

Result<CopyFiles> list_copy_files(const fs::path& folder) {
    CopyFiles files;
    std::error_code error;
    fs::directory_iterator entry(folder, error);
    if (error == std::errc::no_such_file_or_directory) {
        return files;
    }
    for (; !error && entry != fs::directory_iterator(); entry.increment(error)) {
        const auto name = entry->path().filename().string();
        if (!is_metadata_file(name)) {
            continue;
        }
        const CopyFile file{.path = entry->path(),
                            .offset = parse_integer(name.substr(0, kOffsetDigits)).value_or(0),
                            .size = static_cast<std::int64_t>(entry->file_size(error))};
        if (error) {
            break;
        }
        if (name.ends_with(".log")) {
            files.segments.push_back(file);
        } else if (!files.snapshot || file.offset > files.snapshot->offset) {
            files.snapshot = file;
        }
    }
    if (error) {
        return std::unexpected(system_error("cannot list " + folder.string(), error.value()));
    }
    std::erase_if(files.segments, [](const CopyFile& file) { return file.size == 0; });
    std::ranges::sort(files.segments, {}, &CopyFile::offset);
    return files;
}

std::optional<CheckedBatch> next_checked_batch(std::istream& file) {
    constexpr std::int32_t kHeaderSize = 49;
    constexpr std::size_t kUnchecked = 4 + 1 + 4;
    constexpr auto kHighestOffset = std::numeric_limits<std::int64_t>::max() / 2;
    std::string bytes(BatchStart::kSize, '\0');
    const auto start =
        file.read(bytes.data(), BatchStart::kSize) ? BatchStart::read(bytes) : std::nullopt;
    if (!start || start->size < kHeaderSize || start->size > kLargestMetadataBatch ||
        start->first_offset < 0 || start->first_offset > kHighestOffset) {
        return std::nullopt;
    }
    bytes.resize(static_cast<std::size_t>(start->size));
    if (!file.read(bytes.data(), start->size)) {
        return std::nullopt;
    }
    Reader in(bytes);
    CheckedBatch batch{.first_offset = start->first_offset, .epoch = in.int32()};
    in.int8();  // the format
    if (static_cast<std::uint32_t>(in.int32()) !=
        crc32c(std::string_view(bytes).substr(kUnchecked))) {
        return std::nullopt;
    }
    in.int16();  // attributes
    batch.end_offset = batch.first_offset + in.int32() + 1;
    batch.time_ms = in.int64();
    batch.bytes = std::move(bytes);
    return batch;
}

// Returns the number of valid bytes.
Result<std::int64_t> visit_checked_batches(
    const fs::path& path, const std::function<Result<void>(const CheckedBatch&)>& visit) {
    std::ifstream file(path, std::ios::binary);
    std::size_t valid = 0;
    while (const auto batch = next_checked_batch(file)) {
        if (const auto visited = visit(*batch); !visited) {
            return std::unexpected(in_context(visited.error(), path.string()));
        }
        valid += BatchStart::kSize + batch->bytes.size();
    }
    if (!file.is_open() || file.bad()) {
        return fail(ErrorKind::io, "cannot read " + path.string());
    }
    return static_cast<std::int64_t>(valid);
}

Result<void> add_snapshot_to_copy(const CopyFile& snapshot, MetadataCopy& copy) {
    bool is_complete = false;
    const auto visit = [&](const CheckedBatch& batch) -> Result<void> {
        TRY_VOID(copy.apply(batch.bytes));
        return for_each_control_record(batch.bytes, [&](ControlType type, Reader& in) {
            is_complete = type == ControlType::footer;
            if (type == ControlType::header) {
                in.int16();
                copy.last_write_ms = in.int64();
            }
        });
    };
    const auto name = snapshot.path.filename().string();
    TRY(copy.files[name], visit_checked_batches(snapshot.path, visit));
    copy.end_offset = snapshot.offset;
    copy.epoch = static_cast<std::int32_t>(
        parse_integer(name.substr(kOffsetDigits + 1, kEpochDigits)).value_or(0));
    return is_complete ? Result<void>()
                       : fail(ErrorKind::invalid, snapshot.path.string() + " is damaged");
}

Result<void> add_segment_to_copy(const CopyFile& segment, MetadataCopy& copy) {
    const auto from = copy.end_offset;
    const auto visit = [&](const CheckedBatch& batch) -> Result<void> {
        if (batch.end_offset <= from) {
            return {};
        }
        if (batch.first_offset != copy.end_offset || batch.epoch < copy.epoch) {
            return fail(ErrorKind::invalid,
                        "the log does not continue at offset " + std::to_string(copy.end_offset));
        }
        copy.end_offset = batch.end_offset;
        copy.epoch = batch.epoch;
        copy.last_write_ms = batch.time_ms;
        return copy.apply(batch.bytes);
    };
    TRY(const auto valid, visit_checked_batches(segment.path, visit));
    if (copy.end_offset > from) {
        copy.files[segment.path.filename().string()] = valid;
    }
    return {};
}

std::map<std::int32_t, Uuid> read_voters_record(Reader& in) {
    std::map<std::int32_t, Uuid> voters;
    in.int16();  // the version
    for (auto left = in.compact_array(4 + 16); left > 0 && !in.failed(); --left) {
        const auto id = in.int32();
        voters[id] = in.uuid();
        for (auto endpoints = in.compact_array(4); endpoints > 0 && !in.failed(); --endpoints) {
            in.compact_string();  // the listener
            in.compact_string();  // the host
            in.int16();           // the port
            in.skip_tags();
        }
        in.int32();  // the range of kraft.version
        in.skip_tags();
        in.skip_tags();
    }
    return voters;
}

}  // namespace

Result<void> MetadataCopy::apply(std::string_view batch) {
    TRY_VOID(partitions.apply(batch));
    return for_each_control_record(batch, [this](ControlType type, Reader& in) {
        if (type == ControlType::voters) {
            voters = read_voters_record(in);
        }
    });
}

Result<MetadataCopy> read_metadata_copy(const fs::path& folder) {
    TRY(const auto files, list_copy_files(folder));
    MetadataCopy copy;
    if (files.snapshot) {
        TRY_VOID(add_snapshot_to_copy(*files.snapshot, copy));
    }
    const auto& segments = files.segments;
    for (std::size_t i = 0; i < segments.size(); ++i) {
        if (i + 1 == segments.size() || segments[i + 1].offset > copy.end_offset) {
            TRY_VOID(add_segment_to_copy(segments[i], copy));
        }
    }
    return copy;
}

fs::path find_damaged_metadata_file(const fs::path& folder) {
    const auto files = list_copy_files(folder).value_or(CopyFiles{});
    bool has_footer = false;
    // A file that cannot be opened is not known to be damaged.
    const auto is_damaged = [&](const CopyFile& file, bool needs_footer) {
        const auto valid = visit_checked_batches(file.path, [&](const CheckedBatch& batch) {
            return for_each_control_record(batch.bytes, [&](ControlType type, Reader& /*fields*/) {
                has_footer = type == ControlType::footer;
            });
        });
        return valid && (*valid < file.size || (needs_footer && !has_footer));
    };
    if (files.snapshot && is_damaged(*files.snapshot, true)) {
        return files.snapshot->path;
    }
    const auto& segments = files.segments;
    for (std::size_t i = 0; i + 1 < segments.size(); ++i) {
        const bool is_needed = !files.snapshot || segments[i + 1].offset > files.snapshot->offset;
        if (is_needed && is_damaged(segments[i], false)) {
            return segments[i].path;
        }
    }
    return {};
}

Result<bool> is_metadata_log_empty(const fs::path& folder) {
    TRY(const auto files, list_copy_files(folder));
    return files.segments.empty() && (!files.snapshot || files.snapshot->offset == 0);
}

bool is_metadata_file(std::string_view name) {
    std::string shape(name);
    std::ranges::replace_if(shape, is_digit, '0');
    return shape == "00000000000000000000.log" ||
           shape == "00000000000000000000-0000000000.checkpoint";
}

}  // namespace ballast::kafka
