#include "coordinator/mirror/topic_sizes.hpp"

#include <algorithm>

namespace ballast::mirror {
namespace {

// The middle of a compacted log is typical of its density, and the end has today's codec.
TopicSize sample_topic(MirrorCluster& source, const std::vector<PartitionName>& partitions,
                       const PartitionOffsets& starts, const PartitionOffsets& ends) {
    constexpr std::int32_t kSampleBytes = 64 << 10;
    constexpr double kLargest = 1e17;
    const auto length = [&](const PartitionName& name) { return ends.at(name) - starts.at(name); };
    const auto longest = std::ranges::max(partitions, {}, length);
    double offsets = 0;
    for (const auto& name : partitions) {
        offsets += static_cast<double>(length(name));
    }
    TopicSize size;
    if (length(longest) <= 0) {
        return size;
    }
    for (const auto back :
         {(length(longest) + 1) / 2, std::min<std::int64_t>(length(longest), 2)}) {
        const auto page = source.fetch(longest, ends.at(longest) - back, kSampleBytes,
                                       [](const auto&, const auto&) { return false; });
        if (!page || page->batches.offsets <= 0) {
            continue;
        }
        if (!size.codec) {
            size.bytes = static_cast<std::int64_t>(
                std::min(kLargest, offsets * static_cast<double>(page->batches.bytes) /
                                       static_cast<double>(page->batches.offsets)));
        }
        const auto codec = page->batches.codec;
        if (!size.codec || codec == kafka::Codec::gzip || codec == kafka::Codec::zstd) {
            size.codec = codec;
        }
    }
    return size;
}

PartitionOffsets largest_replicas(const std::map<std::int32_t, kafka::LogDirs>& brokers) {
    PartitionOffsets bytes;
    for (const auto& [id, broker] : brokers) {
        for (const auto& directory : broker.directories) {
            for (const auto& topic : directory.topics) {
                for (const auto& replica : topic.partitions) {
                    auto& largest = bytes[{topic.name, replica.index}];
                    largest = std::max(largest, replica.bytes);
                }
            }
        }
    }
    return bytes;
}

}  // namespace

Result<std::map<std::string, TopicSize>> read_topic_sizes(MirrorCluster& source,
                                                          const std::vector<std::string>& topics) {
    std::map<std::string, std::vector<PartitionName>> partitions;
    std::vector<PartitionName> all;
    for (const auto& name : topics) {
        partitions[name] = partitions_of(name, std::ssize(source.find(name)->partitions));
        std::ranges::copy(partitions[name], std::back_inserter(all));
    }
    TRY(const auto starts, source.offsets(all, kafka::kEarliestOffset));
    TRY(const auto ends, source.offsets(all, kStableOffset));
    const auto directories = source.log_dirs(kafka::topics_in(ends));
    auto stored = largest_replicas(directories);
    const bool is_told = !stored.empty() && directories.size() == source.broker_count();
    std::map<std::string, TopicSize> sizes;
    for (const auto& [name, of_topic] : partitions) {
        auto& size = sizes[name] = sample_topic(source, of_topic, starts, ends);
        if (is_told && !source.is_tiered(name)) {
            size.bytes = 0;
            for (const auto& partition : of_topic) {
                size.bytes += stored[partition];
            }
        }
    }
    return sizes;
}

std::optional<FreeSpace> read_free_space(MirrorCluster& target) {
    const auto brokers = target.log_dirs({});
    std::optional<FreeSpace> space;
    for (const auto& [id, broker] : brokers) {
        // Directories on one volume report the same figures.
        std::set<std::pair<std::int64_t, std::int64_t>> volumes;
        for (const auto& directory : broker.directories) {
            if (directory.usable_bytes >= 0 &&
                volumes.emplace(directory.total_bytes, directory.usable_bytes).second) {
                space = space.value_or(FreeSpace());
                space->bytes += directory.usable_bytes;
                space->before_pause += std::max<std::int64_t>(
                    directory.usable_bytes - directory.total_bytes / 100 * kReservedPercent, 0);
            }
        }
    }
    return brokers.size() == target.broker_count() ? space : std::nullopt;
}

Result<TargetDisks> read_target_disks(MirrorCluster& target, const MirrorState& state) {
    kafka::TopicSelection selection;
    for (const auto& [id, topic] : state.topics) {
        selection.names.push_back(topic.name);
    }
    TRY_VOID(target.read_topics(selection));
    TargetDisks disks;
    PartitionOffsets copies;
    for (const auto& name : selection.names) {
        const auto* const copy = target.find(name);
        for (const auto& partition :
             copy == nullptr ? std::span<const kafka::Partition>() : copy->partitions) {
            copies[{name, partition.index}] = 0;
            disks.silent.insert(partition.replicas.begin(), partition.replicas.end());
        }
    }
    for (const auto& [id, broker] : target.log_dirs(kafka::topics_in(copies))) {
        for (const auto& directory : broker.directories) {
            const bool holds_copy = std::ranges::any_of(
                directory.topics, [](const auto& topic) { return !topic.partitions.empty(); });
            if (holds_copy && directory.usable_bytes >= 0 && directory.total_bytes > 0) {
                disks.told.push_back(
                    {id, directory.path, directory.total_bytes, directory.usable_bytes});
                disks.silent.erase(id);
            }
        }
    }
    return disks;
}

}  // namespace ballast::mirror
