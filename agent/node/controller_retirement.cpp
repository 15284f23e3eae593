#include "agent/node/controller_retirement.hpp"

#include <algorithm>
#include <fstream>

#include "common/partition_name.hpp"
#include "common/text.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

constexpr const char* kRetired = "retired";
constexpr std::int32_t kLargestBatch = 64U << 20U;  // Kafka's own limit is 8 MiB

// Batches from this offset on. One that is cut off at the end was never taken by the controllers.
Result<void> read_batches(const fs::path& file, std::int64_t from, kafka::PartitionEpochs& epochs) {
    std::ifstream in(file, std::ios::binary);
    if (!in) {
        return fail(ErrorKind::io, file.string() + ": cannot be opened");
    }
    std::string bytes(kafka::BatchStart::kSize, '\0');
    while (in.read(bytes.data(), kafka::BatchStart::kSize)) {
        const auto start = kafka::BatchStart::read(bytes);
        if (!start || start->size <= 0 || start->size > kLargestBatch) {
            return fail(ErrorKind::invalid, file.string() + ": it is no log of controllers");
        }
        if (start->first_offset < from) {
            in.seekg(start->size, std::ios::cur);
            continue;
        }
        std::string batch(static_cast<std::size_t>(start->size), '\0');
        if (!in.read(batch.data(), start->size)) {
            break;
        }
        if (const auto applied = epochs.apply(batch); !applied) {
            return std::unexpected(in_context(applied.error(), file.string()));
        }
    }
    return {};
}

// The offset that a file's name begins with.
std::int64_t offset_of(const fs::path& file) {
    const auto name = file.filename().string();
    return parse_integer(name.substr(0, name.find_first_of("-."))).value_or(0);
}

std::vector<fs::path> files_of(const fs::path& folder, std::string_view extension) {
    std::vector<fs::path> files;
    std::error_code error;
    for (const auto& entry : fs::directory_iterator(folder, error)) {
        if (entry.path().extension() == extension) {
            files.push_back(entry.path());
        }
    }
    std::ranges::sort(files);  // their names have leading zeros
    return files;
}

}  // namespace

Result<kafka::EpochsByTopic> retire_controller(const NodeFolder& folders, const fs::path& log_dir,
                                               FileCalls& calls) {
    TRY_VOID(write_file_durably(folders.state() / kRetired, "", kPrivateFile, calls));
    const auto metadata_log = log_dir / kMetadataLog;
    kafka::PartitionEpochs epochs;
    std::int64_t from = 0;
    if (const auto snapshots = files_of(metadata_log, ".checkpoint"); !snapshots.empty()) {
        from = offset_of(snapshots.back());
        TRY_VOID(read_batches(snapshots.back(), 0, epochs));
    }
    for (const auto& segment : files_of(metadata_log, ".log")) {
        TRY_VOID(read_batches(segment, from, epochs));
    }
    return epochs.by_topic();
}

Result<void> check_not_retired(const NodeFolder& folders) {
    std::error_code error;
    if (!fs::exists(folders.state() / kRetired, error)) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        "its volume is of a migration that was taken back; another one needs an empty volume",
        "CONTROLLER_RETIRED");
}

}  // namespace ballast::agent
