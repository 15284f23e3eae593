// How often controllers have changed each partition, by what their metadata log holds. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/kafka/metadata_log.hpp"
#include "common/kafka/uuid.hpp"

namespace ballast::kafka {

// By topic, then by partition.
using EpochsByTopic = std::map<std::string, std::map<std::int32_t, std::int32_t>>;

class PartitionEpochs {
  public:
    // What follows a BatchStart. Records of what else the controllers keep are passed over.
    // Errors: invalid.
    Result<void> apply(std::string_view batch);

    EpochsByTopic by_topic() const;

  private:
    struct Topic {
        std::string name;
        std::map<std::int32_t, std::int32_t> epochs;
    };
    std::map<Uuid, Topic> topics_;

    void apply_record(MetadataRecord type, Reader& in);
};

}  // namespace ballast::kafka
