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

PartitionOffsets largest_replicas(const std::vector<kafka::LogDirs>& brokers) {
    PartitionOffsets bytes;
    for (const auto& broker : brokers) {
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
                                                          const std::vector<std::string>& topics,
                                                          const std::set<std::string>& tiered) {
    std::map<std::string, std::vector<PartitionName>> partitions;
    std::vector<PartitionName> all;
    for (const auto& name : topics) {
        partitions[name] = partitions_of(name, std::ssize(source.find(name)->partitions));
        std::ranges::copy(partitions[name], std::back_inserter(all));
    }
    TRY(const auto starts, source.offsets(all, kafka::kEarliestOffset));
    TRY(const auto ends, source.offsets(all, kStableOffset));
    auto stored = largest_replicas(source.log_dirs(kafka::topics_in(ends)));
    const bool is_told = !stored.empty();
    std::map<std::string, TopicSize> sizes;
    for (const auto& [name, of_topic] : partitions) {
        auto& size = sizes[name] = sample_topic(source, of_topic, starts, ends);
        if (is_told && !tiered.contains(name)) {
            size.bytes = 0;
            for (const auto& partition : of_topic) {
                size.bytes += stored[partition];
            }
        }
    }
    return sizes;
}

std::optional<std::int64_t> read_free_bytes(MirrorCluster& target) {
    std::optional<std::int64_t> bytes;
    for (const auto& broker : target.log_dirs({})) {
        // Directories on one volume report the same figures.
        std::set<std::pair<std::int64_t, std::int64_t>> volumes;
        for (const auto& directory : broker.directories) {
            if (directory.usable_bytes >= 0 &&
                volumes.emplace(directory.total_bytes, directory.usable_bytes).second) {
                bytes = bytes.value_or(0) + directory.usable_bytes;
            }
        }
    }
    return bytes;
}

}  // namespace ballast::mirror
