#include "coordinator/operations/moves/move_survey.hpp"

#include <algorithm>
#include <string_view>
#include <unordered_map>

#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"

namespace ballast::coordinator {
namespace {

using Ids = MoveSurvey::Ids;

bool has_same(Ids one, Ids other) {
    std::ranges::sort(one);
    std::ranges::sort(other);
    return one == other;
}

Ids with_both(Ids first, const Ids& second) {
    for (const auto id : second) {
        if (std::ranges::count(first, id) == 0) {
            first.push_back(id);
        }
    }
    return first;
}

bool replaces_replicas(const Ids& from, const Ids& to) {
    return copies_made(from, to) > 0 && copies_made(to, from) > 0;
}

bool has_both_sets(const Ids& replicas, const PartitionMove& move) {
    return replaces_replicas(move.from, move.to) &&
           has_same(replicas, with_both(move.from, move.to));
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

std::map<std::string, std::int32_t> planned_factors(const Moves& moves) {
    std::map<std::string, std::int32_t> factors;
    for (const auto& move : *moves.all) {
        if (replaces_replicas(move.from, move.to)) {
            factors.try_emplace(move.topic, std::ssize(moves.back ? move.from : move.to));
        }
    }
    return factors;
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

Ids MoveSurvey::first_target(std::size_t move) const {
    const auto wanted = target((*moves_.all)[move]);
    const auto present = replica_ids(table_, in_table_[move].value_or(0));
    return replaces_replicas(present, wanted) ? with_both(present, wanted) : wanted;
}

Ids MoveSurvey::out_of_sync(std::size_t move, Ids brokers) const {
    const auto partition = table_.at(in_table_[move].value_or(0));
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        if ((partition.isr >> i & 1U) != 0) {
            std::erase(brokers, table_.brokers()[partition.replicas[i]]);
        }
    }
    return brokers;
}

bool MoveSurvey::keeps_both_sets(std::size_t move) const {
    const auto at = in_table_[move];
    return at && table_.at(*at).removing == 0 &&
           has_both_sets(replica_ids(table_, *at), (*moves_.all)[move]);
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
        places_.push_back(MovePlace::gone);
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
    // ZooKeeper's controller does not end the first reassignment while an old replica is down.
    if (const auto place = places_.back();
        place == MovePlace::doubled || (place == MovePlace::moves && has_both_sets(stay, move))) {
        auto behind = out_of_sync(places_.size() - 1, target(move));
        if (place == MovePlace::doubled || behind.empty()) {
            places_.back() = MovePlace::doubled;
            takers_.back() = std::move(behind);
        }
    }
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
               : has_both_sets(all, move)                           ? MovePlace::doubled
                                                                    : MovePlace::elsewhere;
    }
    const bool only_adds = has_both_sets(stay, move);
    if (!moves_.back) {
        return only_adds || has_same(stay, wanted) ? MovePlace::moves : MovePlace::elsewhere;
    }
    auto origin = all;
    std::erase_if(origin, [&](std::int32_t id) { return is_adding(partition, all, id); });
    // If the old replica list is submitted over a running reassignment, KRaft both adds and removes
    // the new replicas, for ever. Earlier versions cancelled that way.
    const bool is_knotted = (partition.adding & partition.removing) != 0;
    const bool only_removes = has_both_sets(origin, move);
    if ((has_same(origin, move.from) || only_removes) &&
        (only_adds || has_same(stay, is_knotted ? move.from : move.to))) {
        return MovePlace::outbound;
    }
    return (has_same(origin, move.to) || only_removes) && (only_adds || has_same(stay, move.from))
               ? MovePlace::moves
               : MovePlace::elsewhere;
}

}  // namespace ballast::coordinator
