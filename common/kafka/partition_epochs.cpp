// Source: the schemas TopicRecord, PartitionRecord, PartitionChangeRecord and RemoveTopicRecord of
// Kafka 3.9.
#include "common/kafka/partition_epochs.hpp"

#include <limits>

namespace ballast::kafka {

void PartitionEpochs::apply_record(MetadataRecord type, Reader& in) {
    switch (type) {
        case MetadataRecord::topic: {
            auto name = in.compact_string();
            const auto id = in.uuid();
            topics_[id].name = std::move(name);
            break;
        }
        case MetadataRecord::partition: {
            const auto partition = in.int32();
            auto& topic = topics_[in.uuid()];
            for (int replicas = 0; replicas < 4; ++replicas) {  // all, in sync, leaving, joining
                in.compact_int32s();
            }
            in.int32();  // the leader
            in.int32();  // its epoch
            topic.epochs[partition] = in.int32();
            break;
        }
        case MetadataRecord::partition_change: {
            const auto partition = in.int32();
            auto& epoch = topics_[in.uuid()].epochs[partition];
            epoch = epoch == std::numeric_limits<std::int32_t>::max() ? epoch : epoch + 1;
            break;
        }
        case MetadataRecord::remove_topic:
            topics_.erase(in.uuid());
            break;
        default:
            break;
    }
}

Result<void> PartitionEpochs::apply(std::string_view batch) {
    return for_each_metadata_record(batch, [this](MetadataRecord type, std::uint32_t /*version*/,
                                                  Reader& in) { apply_record(type, in); });
}

EpochsByTopic PartitionEpochs::by_topic() const {
    EpochsByTopic epochs;
    for (const auto& [id, topic] : topics_) {
        if (!topic.name.empty()) {
            epochs[topic.name] = topic.epochs;
        }
    }
    return epochs;
}

}  // namespace ballast::kafka
