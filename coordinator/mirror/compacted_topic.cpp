#include "coordinator/mirror/compacted_topic.hpp"

#include <algorithm>

#include "common/kafka/list_offsets.hpp"

namespace ballast::mirror {
namespace {

constexpr std::int32_t kBatchBytes = 256 << 10;

}  // namespace

void CompactedTopic::take(const std::string& key, std::string_view value) {
    if (value.empty()) {
        values_.erase(key);
    } else {
        values_[key] = value;
    }
}

Result<void> CompactedTopic::refresh(MirrorCluster& cluster) {
    TRY_VOID(cluster.read_topics({.names = {topic_}}));
    const auto* const topic = cluster.find(topic_);
    if (const auto id = topic == nullptr ? kafka::Uuid() : topic->id;
        std::exchange(id_, id) != id) {
        values_.clear();
        std::ranges::fill(next_, 0);
    }
    if (topic == nullptr) {
        return {};
    }
    const auto partitions = partitions_of(topic_, std::ssize(next_));
    TRY(const auto ends, cluster.offsets(partitions, kafka::kLatestOffset));
    for (const auto& partition : partitions) {
        auto& next = next_[static_cast<std::size_t>(partition.second)];
        if (next == 0) {
            TRY(const auto starts, cluster.offsets({partition}, kafka::kEarliestOffset));
            next = starts.at(partition);
        }
        while (next < ends.at(partition)) {
            const auto visit = [&](const PartitionName&, const kafka::FetchedRecord& record) {
                take(std::string(record.key.value_or("")), record.value.value_or(""));
                return true;
            };
            TRY(const auto page, cluster.fetch(partition, next, 4 * kBatchBytes, visit));
            next = page.next;
        }
    }
    return {};
}

Result<void> CompactedTopic::write(MirrorCluster& cluster, const Records& changes) {
    for (auto number = static_cast<std::int32_t>(next_.size()) - 1; number >= 0; --number) {
        std::vector<Records> batches;
        std::size_t bytes = 0;
        for (const auto& [key, value] : changes) {
            const auto known = values_.find(key);
            if ((next_.size() > 1 && partition_of_key(key) != number) ||
                value == (known == values_.end() ? "" : known->second)) {
                continue;
            }
            bytes += key.size() + value.size();
            if (batches.empty() || bytes > kBatchBytes) {
                batches.emplace_back();
                bytes = key.size() + value.size();
            }
            batches.back()[key] = value;
        }
        for (const auto& batch : batches) {
            TRY_VOID(cluster.produce({topic_, number}, batch));
            for (const auto& [key, value] : batch) {
                take(key, value);
            }
        }
    }
    return {};
}

}  // namespace ballast::mirror
