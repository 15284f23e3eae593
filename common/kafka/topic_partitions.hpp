// What several requests say of partitions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/kafka/wire.hpp"

namespace ballast::kafka {

// Some partitions of one topic.
struct TopicPartitions {
    std::string topic;
    std::vector<std::int32_t> partitions;
    bool operator==(const TopicPartitions&) const = default;
};

using PartitionName = std::pair<std::string, std::int32_t>;
using PartitionOffsets = std::map<PartitionName, std::int64_t>;
std::vector<TopicPartitions> topics_in(const PartitionOffsets& offsets);

// What became of one partition.
struct PartitionResult {
    std::string topic;
    std::int32_t partition = 0;
    std::int16_t error = 0;
    std::string message;  // empty: none
    bool operator==(const PartitionResult&) const = default;
};

void write_topic_partitions(Writer& body, const std::vector<TopicPartitions>& topics);
// []{Name, []{PartitionIndex, ErrorCode, ErrorMessage?}}
std::vector<PartitionResult> read_partition_results(Reader& reader);
// []{Name, []{...}}: calls `read(name)` for each partition, which takes its fields up to its tags;
// the smallest has `min_bytes`, with them.
template <class Read>
void read_partitions_by_topic(Reader& reader, std::size_t min_bytes, Read read) {
    const auto topics = reader.compact_array(3);
    for (std::size_t i = 0; i < topics && !reader.failed(); ++i) {
        const auto topic = reader.compact_string();
        const auto partitions = reader.compact_array(min_bytes);
        for (std::size_t k = 0; k < partitions && !reader.failed(); ++k) {
            read(topic);
            reader.skip_tags();
        }
        reader.skip_tags();
    }
}

}  // namespace ballast::kafka
