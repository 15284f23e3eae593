// The feature levels and dynamic configurations in a KRaft metadata log, for decisions that have to
// be made while no broker answers.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/kafka/dynamic_config.hpp"
#include "common/kafka/features.hpp"
#include "common/kafka/metadata_log.hpp"

namespace ballast::kafka {

class StoredMetadata {
  public:
    // Reads the most recent copy of the metadata log in these log directories. Blocks. Errors:
    // not_found (none of them holds feature levels); io, invalid (a copy cannot be read).
    static Result<StoredMetadata> read(std::span<const std::filesystem::path> log_dirs);

    // `batch` is what follows a BatchStart. Errors: invalid.
    Result<void> apply(std::string_view batch);

    std::vector<FeatureLevel> features() const;
    // The values may be secrets.
    std::vector<DynamicConfig> configs() const;

  private:
    std::int64_t last_batch_offset_ = -1;
    std::map<std::string, std::int16_t> features_;
    std::map<Uuid, std::string> topic_names_;
    std::map<std::pair<ResourceType, std::string>, std::map<std::string, std::string>> configs_;

    void apply_record(MetadataRecord type, Reader& in);
};

}  // namespace ballast::kafka
