#include "coordinator/usage/stall_causes.hpp"

#include <algorithm>
#include <set>

#include "common/base/collect.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/topics/open_transactions.hpp"
#include "coordinator/usage/group_findings.hpp"

namespace ballast::coordinator {
namespace {

std::int32_t leader_of_stall(const kafka::Metadata& metadata, const StalledPartition& stall) {
    const auto topic = std::ranges::find(metadata.topics, stall.topic, &kafka::Topic::name);
    if (topic == metadata.topics.end()) {
        return -1;
    }
    const auto found =
        std::ranges::find(topic->partitions, stall.partition, &kafka::Partition::index);
    return found == topic->partitions.end() ? -1 : found->leader;
}

}  // namespace

void find_holding_transactions(AskedBrokers& brokers, std::vector<GroupLag>& groups,
                               const Clock& clock) {
    std::vector<StalledPartition*> stalls;
    for (auto& group : groups) {
        if (!group.stalls.empty()) {
            stalls.push_back(&group.stalls.front());
        }
    }
    std::ranges::sort(stalls, {}, [](const auto* one) { return std::pair(one->stalled, one); });
    stalls.resize(std::min(stalls.size(), 2 * kMostGroupFindings));
    auto topics = to_set(stalls, [](const auto* const stall) { return stall->topic; });
    if (topics.empty()) {
        return;
    }
    const auto metadata = read_topics(brokers, {topics.begin(), topics.end()});
    const auto until = clock.steady() + std::chrono::seconds{5};
    for (auto* const stall : stalls) {
        if (!metadata || clock.steady() >= until) {
            return;
        }
        PartitionTransactions partition{.topic = stall->topic,
                                        .partition = stall->partition,
                                        .leader = leader_of_stall(*metadata, *stall)};
        read_stable_offsets(brokers, {&partition, 1});
        const auto gap = partition.stable_offset - stall->offset.value_or(0);
        if (!partition.is_held() || gap < 0 || gap > kMostTrailingMarkers) {
            continue;
        }
        describe_transactions(brokers, {&partition, 1}, clock, std::chrono::seconds{1});
        const auto open = std::ranges::find(partition.open, partition.stable_offset,
                                            &OpenTransaction::start_offset);
        if (open != partition.open.end() || partition.problem) {
            stall->transaction = open == partition.open.end() ? "" : open->transactional_id;
        }
    }
}

}  // namespace ballast::coordinator
