// How often controllers have changed each partition, by what their metadata log holds. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "common/kafka/uuid.hpp"
#include "common/result.hpp"

namespace ballast::kafka {

// In front of each record batch of a log: where it begins, and the size of what follows.
struct BatchStart {
    static constexpr std::size_t kSize = 12;

    std::int64_t first_offset = 0;
    std::int32_t size = 0;

    // Empty: fewer bytes than that.
    static std::optional<BatchStart> read(std::string_view bytes);
};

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

    Result<void> apply_record(std::string_view value);
};

}  // namespace ballast::kafka
