#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {

std::vector<TopicPartitions> topics_in(const PartitionOffsets& offsets) {
    std::vector<TopicPartitions> topics;
    for (const auto& [name, offset] : offsets) {
        if (topics.empty() || topics.back().topic != name.first) {
            topics.push_back({.topic = name.first, .partitions = {}});
        }
        topics.back().partitions.push_back(name.second);
    }
    return topics;
}

void write_topic_partitions(Writer& body, const std::vector<TopicPartitions>& topics) {
    body.compact_elements(topics, [&](const TopicPartitions& topic) {
        body.compact_string(topic.topic);
        body.compact_int32s(topic.partitions);
        body.no_tags();
    });
}

std::vector<PartitionResult> read_partition_results(Reader& reader) {
    std::vector<PartitionResult> results;
    read_partitions_by_topic(reader, 8, [&](const std::string& topic) {
        PartitionResult& result = results.emplace_back();
        result.topic = topic;
        result.partition = reader.int32();
        result.error = reader.int16();
        result.message = reader.compact_nullable_string().value_or("");
    });
    return results;
}

}  // namespace ballast::kafka
