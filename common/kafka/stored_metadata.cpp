// Source: the schemas FeatureLevelRecord, ConfigRecord, TopicRecord and RemoveTopicRecord of
// Kafka 4.4.
#include "common/kafka/stored_metadata.hpp"

#include "common/cluster/partition_name.hpp"

namespace ballast::kafka {

Result<StoredMetadata> StoredMetadata::read(std::span<const std::filesystem::path> log_dirs) {
    StoredMetadata newest;
    for (const auto& dir : log_dirs) {
        StoredMetadata copy;
        TRY_VOID(replay_metadata_log(dir / kMetadataLog,
                                     [&copy](BatchStart start, std::string_view batch) {
                                         copy.last_batch_offset_ = start.first_offset;
                                         return copy.apply(batch);
                                     }));
        if (copy.last_batch_offset_ > newest.last_batch_offset_) {
            newest = std::move(copy);
        }
    }
    if (newest.features_.empty()) {
        return fail(ErrorKind::not_found, "no log directory holds a metadata log");
    }
    return newest;
}

void StoredMetadata::apply_record(MetadataRecord type, Reader& in) {
    switch (type) {
        case MetadataRecord::feature_level: {
            const auto name = in.compact_string();
            features_[name] = in.int16();
            break;
        }
        case MetadataRecord::topic: {
            auto name = in.compact_string();
            const auto id = in.uuid();
            topic_names_[id] = std::move(name);
            break;
        }
        case MetadataRecord::remove_topic:
            if (const auto topic = topic_names_.extract(in.uuid())) {
                configs_.erase({ResourceType::topic, topic.mapped()});
            }
            break;
        case MetadataRecord::config: {
            const auto resource = static_cast<ResourceType>(in.int8());
            auto& config = configs_[{resource, in.compact_string()}];
            const auto name = in.compact_string();
            if (auto value = in.compact_nullable_string()) {
                config[name] = *std::move(value);
            } else {
                config.erase(name);
            }
            break;
        }
        default:
            break;
    }
}

Result<void> StoredMetadata::apply(std::string_view batch) {
    return for_each_metadata_record(batch, [this](MetadataRecord type, std::uint32_t /*version*/,
                                                  Reader& in) { apply_record(type, in); });
}

std::vector<FeatureLevel> StoredMetadata::features() const {
    std::vector<FeatureLevel> levels;
    levels.reserve(features_.size());
    for (const auto& [name, level] : features_) {
        levels.push_back({.name = name, .level = level});
    }
    return levels;
}

std::vector<DynamicConfig> StoredMetadata::configs() const {
    std::vector<DynamicConfig> all;
    for (const auto& [resource, config] : configs_) {
        for (const auto& [name, value] : config) {
            all.push_back(
                {.resource = {resource.first, resource.second}, .name = name, .value = value});
        }
    }
    return all;
}

}  // namespace ballast::kafka
