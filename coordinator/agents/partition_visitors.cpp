#include "coordinator/agents/partition_visitors.hpp"
#include "common/base/collect.hpp"

#include <algorithm>

namespace ballast::coordinator {
namespace {

// Metadata's copy may not show a replica yet that the controller adds, nor one any more that it
// removes; at the end of a reassignment the ISR still has those that are no replicas any more
// (KafkaController.onPartitionReassignment).
std::vector<std::int32_t> those_in(const std::vector<std::int32_t>& replicas,
                                   const std::vector<std::int32_t>& ids) {
    return to_vector_if(
        replicas, [&](const auto replica) { return std::ranges::find(ids, replica) != ids.end(); });
}

}  // namespace

Result<void> TopicNames::begin_topic(const kafka::Topic& topic) {
    cache_.see(topic.name, topic.id);
    return {};
}

Result<void> TopicNames::add_partition(const kafka::Partition& /*partition*/) {
    return {};
}

Result<void> TableFiller::begin_topic(const kafka::Topic& topic) {
    topic_ = topic.name;
    builder_.begin_topic(topic.name, kafka::is_internal(topic), cache_.find(topic.name, now_));
    return {};
}

void TableFiller::find_unlisted(const std::vector<kafka::Broker>& listed) {
    for (const auto& broker : listed) {
        listed_.insert(broker.id);
    }
}

void TableFiller::note_unlisted(std::int16_t error) {
    constexpr std::int16_t kListenerNotFound = 72;
    if (listed_.empty() || (partition_.leader < 0 && error != kListenerNotFound)) {
        return;
    }
    for (const auto id : partition_.isr) {
        if (!listed_.contains(id)) {
            unlisted_.insert(id);
            // Kafka does not name such a leader. Of several candidates, the first is likeliest.
            partition_.leader = partition_.leader < 0 ? id : partition_.leader;
        }
    }
}

Result<void> TableFiller::add_partition(const kafka::Partition& partition) {
    partition_.partition = partition.index;
    partition_.replicas = partition.replicas;
    partition_.isr = those_in(partition.replicas, partition.isr);
    partition_.leader = partition.leader;
    note_unlisted(partition.error);
    partition_.adding.clear();
    partition_.removing.clear();
    if (!moves_.empty()) {
        if (const auto move = moves_.find({topic_, partition.index}); move != moves_.end()) {
            partition_.adding = those_in(partition.replicas, move->second.adding);
            partition_.removing = those_in(partition.replicas, move->second.removing);
        }
    }
    return builder_.add_partition(partition_);
}

void add_reassignments(const std::vector<kafka::OngoingReassignment>& listed,
                       TableFiller::Moves& into) {
    for (const auto& move : listed) {
        auto& known = into[{move.topic, move.partition}];
        std::ranges::copy(move.adding, std::back_inserter(known.adding));
        std::ranges::copy(move.removing, std::back_inserter(known.removing));
    }
}

}  // namespace ballast::coordinator
