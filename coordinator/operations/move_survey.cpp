#include "coordinator/operations/move_survey.hpp"

#include <algorithm>
#include <string_view>
#include <unordered_map>

#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/operations/drained_brokers.hpp"

namespace ballast::coordinator {
namespace {

using Ids = MoveSurvey::Ids;

bool has_same(Ids one, Ids other) {
    std::ranges::sort(one);
    std::ranges::sort(other);
    return one == other;
}

bool is_adding(const PartitionView& partition, const Ids& all, std::int32_t id) {
    const auto at = static_cast<unsigned>(std::ranges::find(all, id) - all.begin());
    return (partition.adding >> at & 1U) != 0;
}

}  // namespace

std::int64_t copies_made(const Ids& from, const Ids& to) {
    return std::ranges::count_if(
        to, [&](std::int32_t id) { return std::ranges::find(from, id) == from.end(); });
}

MoveSurvey::MoveSurvey(const Moves& moves, const ClusterView& view)
    : moves_(moves), table_(view.kafka.partitions), drained_(view.own.drained) {
    std::unordered_map<std::string_view, const TopicEntry*> topics;
    for (const auto& move : *moves_.all) {
        topics.emplace(move.topic, nullptr);
    }
    for (const auto& topic : table_.topics()) {
        if (const auto wanted = topics.find(topic.name); wanted != topics.end()) {
            wanted->second = &topic;
        }
    }
    for (const auto& move : *moves_.all) {
        look(move, topics[move.topic]);
    }
}

Ids MoveSurvey::target(const PartitionMove& move) const {
    const auto& planned = moves_.back ? move.from : move.to;
    return move.topic == kafka::kCanaryTopic ? planned : avoiding_drained(planned, drained_);
}

std::size_t MoveSurvey::count(MovePlace place) const {
    return static_cast<std::size_t>(std::ranges::count(places_, place));
}

void MoveSurvey::look(const PartitionMove& move, const TopicEntry* topic) {
    const auto number = static_cast<std::uint32_t>(move.partition);
    takers_.emplace_back();
    leaders_.emplace_back();
    in_table_.emplace_back();
    if (topic == nullptr || number >= topic->count) {
        places_.push_back(MovePlace::there);
        return;
    }
    const std::size_t at = topic->first + number;
    const auto partition = table_.at(at);
    in_table_.back() = at;
    Ids all;
    Ids stay;
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        const auto id = table_.brokers()[partition.replicas[i]];
        all.push_back(id);
        if ((partition.removing >> i & 1U) == 0) {
            stay.push_back(id);
        }
    }
    if (partition.leader >= 0) {
        leaders_.back() = all[static_cast<std::size_t>(partition.leader)];
    }
    for (const auto id : target(move)) {
        if (std::ranges::find(all, id) == all.end() || is_adding(partition, all, id)) {
            takers_.back().push_back(id);
        }
    }
    places_.push_back(place_of(partition, all, stay, move));
    if (places_.back() == MovePlace::there && partition.leader > 0 && (partition.isr & 1U) != 0) {
        led_by_others_.push_back(at);
    }
}

MovePlace MoveSurvey::place_of(const PartitionView& partition, const Ids& all, const Ids& stay,
                               const PartitionMove& move) const {
    const auto& wanted = target(move);
    if (partition.adding == 0 && partition.removing == 0) {
        return all == wanted                                        ? MovePlace::there
               : has_same(all, move.from) || has_same(all, move.to) ? MovePlace::waits
                                                                    : MovePlace::elsewhere;
    }
    if (!moves_.back) {
        return has_same(stay, wanted) ? MovePlace::moves : MovePlace::elsewhere;
    }
    auto origin = all;
    std::erase_if(origin, [&](std::int32_t id) { return is_adding(partition, all, id); });
    // If the old replica list is submitted over a running reassignment, KRaft both adds and removes
    // the new replicas, for ever. Earlier versions cancelled that way.
    const bool is_knotted = (partition.adding & partition.removing) != 0;
    if (has_same(origin, move.from) && has_same(stay, is_knotted ? move.from : move.to)) {
        return MovePlace::outbound;
    }
    return has_same(origin, move.to) && has_same(stay, move.from) ? MovePlace::moves
                                                                  : MovePlace::elsewhere;
}

}  // namespace ballast::coordinator
