// One node's copy of the KRaft metadata log, verified by its checksums.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include "common/kafka/partition_replicas.hpp"

namespace ballast::kafka {

struct MetadataCopy {
    std::int32_t epoch = 0;       // The leader epoch of the last record.
    std::int64_t end_offset = 0;  // It is 0 if the log is empty.
    std::int64_t last_write_ms = 0;
    std::map<std::int32_t, Uuid> voters;  // Their directory IDs. A static quorum has none.
    PartitionReplicas partitions;
    // The newest snapshot and the segments that continue it, with the number of valid bytes.
    std::map<std::string, std::int64_t> files;

    // Updates the voters and partitions. `batch` is what follows a BatchStart. Errors: invalid.
    Result<void> apply(std::string_view batch);
};

// A missing folder is an empty log. Like Kafka, it ends the last segment at the first damaged
// batch. Blocks. Errors: io, invalid (the log is damaged elsewhere, or has a gap).
Result<MetadataCopy> read_metadata_copy(const std::filesystem::path& folder);

// Returns the newest snapshot or a closed segment after it if that fails its checksums, or else an
// empty path. Kafka itself cuts the last segment at a damaged batch. Blocks.
std::filesystem::path find_damaged_metadata_file(const std::filesystem::path& folder);

// Looks only at the names and sizes of the files. Errors: io.
Result<bool> is_metadata_log_empty(const std::filesystem::path& folder);

// Whether this is the name of a segment or a snapshot.
bool is_metadata_file(std::string_view name);

}  // namespace ballast::kafka
