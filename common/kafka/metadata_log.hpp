// Reads the KRaft metadata log (__cluster_metadata-0) from a node's disk.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string_view>

#include "common/base/result.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {

// In front of each record batch of a log: where it begins, and the size of what follows.
struct BatchStart {
    static constexpr std::size_t kSize = 12;

    std::int64_t first_offset = 0;
    std::int32_t size = 0;

    // Empty: fewer bytes than that.
    static std::optional<BatchStart> read(std::string_view bytes);
};

// The API keys of the records that Ballast reads. A log has others, too.
enum class MetadataRecord : std::uint8_t {
    register_broker = 0,
    topic = 2,
    partition = 3,
    config = 4,
    partition_change = 5,
    remove_topic = 9,
    user_scram_credential = 11,
    feature_level = 12,
    producer_ids = 15,
    remove_user_scram_credential = 22,
    abort_transaction = 25,
};

// Reads as many of the record's fields as it needs.
using MetadataRecordVisitor =
    std::function<void(MetadataRecord, std::uint32_t version, Reader& fields)>;
// `batch` is what follows a BatchStart. Control batches are skipped. Errors: invalid.
Result<void> for_each_metadata_record(std::string_view batch, const MetadataRecordVisitor& visit);

// Of control records (ControlRecordType).
enum class ControlType : std::int16_t { header = 3, footer = 4, kraft_version = 5, voters = 6 };

// The counterpart for control batches. `fields` begins with the record's version. Errors: invalid.
Result<void> for_each_control_record(std::string_view batch,
                                     const std::function<void(ControlType, Reader& fields)>& visit);

// The checksum of record batches.
std::uint32_t crc32c(std::string_view bytes);
inline constexpr std::int32_t kLargestMetadataBatch = 64U << 20U;  // Kafka's own limit is 8 MiB.

using MetadataBatchVisitor = std::function<Result<void>(BatchStart, std::string_view batch)>;
// Visits only the newest snapshot, and returns the offset at which it ends, or 0 without one.
Result<std::int64_t> replay_metadata_snapshot(const std::filesystem::path& folder,
                                              const MetadataBatchVisitor& visit);
// Visits the batches of the log that begin at `from` or later.
Result<void> replay_metadata_segments(const std::filesystem::path& folder, std::int64_t from,
                                      const MetadataBatchVisitor& visit);
// Visits the batches of the newest snapshot in `folder`, then those that follow it in the log.
// Blocks. Errors: io, invalid, and those of `visit`.
Result<void> replay_metadata_log(const std::filesystem::path& folder,
                                 const MetadataBatchVisitor& visit);

}  // namespace ballast::kafka
