#include "coordinator/operations/moves/moving_on_disks.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/moves/move_measures.hpp"
#include "coordinator/operations/moves/move_steps.hpp"
#include "coordinator/operations/moves/move_survey.hpp"

namespace ballast::coordinator {
namespace {

// The directories that have a replica; empty: none.
struct Whereabouts {
    std::string_view present;
    std::string_view future;
    std::int64_t copied = 0;  // into that one
    std::int64_t bytes = 0;   // in the present one
};
using Replicas = std::map<std::pair<std::string_view, std::int32_t>, Whereabouts>;

Replicas replicas_in(const kafka::LogDirs& told) {
    Replicas replicas;
    for (const auto& directory : told.directories) {
        for (const auto& topic : directory.topics) {
            for (const auto& partition : topic.partitions) {
                auto& replica = replicas[{topic.name, partition.index}];
                (partition.future ? replica.future : replica.present) = directory.path;
                replica.copied += partition.future ? partition.bytes : 0;
                replica.bytes += partition.future ? 0 : partition.bytes;
            }
        }
    }
    return replicas;
}

// An order to the directory that has it ends a copy into another one.
MovePlace place_on_disks(const Whereabouts& replica, std::string_view source,
                         std::string_view target) {
    if (!replica.future.empty()) {
        return replica.future == target   ? MovePlace::moves
               : replica.future == source ? MovePlace::waits
                                          : MovePlace::elsewhere;
    }
    return replica.present.empty()     ? MovePlace::gone
           : replica.present == target ? MovePlace::there
           : replica.present == source ? MovePlace::waits
                                       : MovePlace::elsewhere;
}

struct BrokerDisks {
    Replicas replicas;
    bool is_known = false;  // since its last order
    bool has_failed_disk = false;
    std::size_t under_way = 0;
    std::vector<DiskMove> waiting;  // by `to` alone
    std::vector<DiskMove> stops;    // that end the copies under way
};

std::map<std::int32_t, BrokerDisks> survey_disks(const Moves& moves, MoveState& moving,
                                                 std::vector<MovePlace>& places, Step& step) {
    std::map<std::int32_t, BrokerDisks> brokers;
    for (const auto& [id, directories] : moving.directories) {
        brokers[id] = {
            .replicas = replicas_in(directories.told),
            .is_known = directories.is_new,
            .has_failed_disk = std::ranges::any_of(directories.told.directories,
                                                   [](const auto& one) { return one.error != 0; })};
    }
    step.moved = {};
    NamedPartitions open;
    for (std::size_t i = 0; i < moves.on_disks->size(); ++i) {
        const auto& move = (*moves.on_disks)[i];
        const auto name = [&] {
            return fmt::format("{}-{} on kafka-{}", move.topic, move.partition, move.broker);
        };
        ask_about(step.written, move.broker, move.topic, move.partition);
        auto& broker = brokers[move.broker];
        auto& bytes = step.moved.brokers[move.broker];
        if (!moving.directories.contains(move.broker)) {
            bytes.all += move.bytes;
            open.add(name());
            continue;
        }
        const auto& replica = broker.replicas[{move.topic, move.partition}];
        const auto& target = moves.back ? move.from : move.to;
        auto place = place_on_disks(replica, moves.back ? move.to : move.from, target);
        if (place == MovePlace::gone && broker.has_failed_disk) {  // It may be there.
            place = MovePlace::elsewhere;
        }
        places[i] = place;
        if (place == MovePlace::gone || place == MovePlace::elsewhere) {
            continue;
        }
        bytes.all += move.bytes;
        if (place == MovePlace::waits || place == MovePlace::moves) {
            open.add(name());
            if (!replica.future.empty()) {
                broker.stops.push_back({.topic = move.topic,
                                        .partition = move.partition,
                                        .to = std::string(replica.present)});
            }
        }
        if (place == MovePlace::waits) {
            // First of all copies end that go the other way.
            broker.waiting.insert(
                replica.future.empty() ? broker.waiting.end() : broker.waiting.begin(),
                {.topic = move.topic, .partition = move.partition, .to = target});
        } else if (place == MovePlace::moves) {
            ++broker.under_way;
            note_lag(moving, i, move.broker, replica.bytes - replica.copied);
            bytes.done += std::min(replica.copied, move.bytes);
        } else {
            ++step.moved.partitions_done;
            bytes.done += move.bytes;
        }
    }
    if (moves.back && open.count > 0) {
        step.remains = fmt::format("These replicas may not be in their original log directory: {}.",
                                   all_named(open));
    }
    return brokers;
}

void begin_on_disks(const NodeView& node, BrokerDisks& broker, MoveState& moving, Step& step) {
    const auto room = kTakenAtOnce - std::min(broker.under_way, kTakenAtOnce);
    broker.waiting.resize(std::min(broker.waiting.size(), room));
    if (broker.is_known && !broker.waiting.empty()) {
        moving.directories[node.id].is_new = false;
        step.orders.push_back(DiskMoveOrder{.node = node.name, .moves = std::move(broker.waiting)});
    }
}

// Of a cancel that was abandoned. True while a broker that serves may still copy.
bool stop_copies(const std::map<std::int32_t, BrokerDisks>& brokers, MoveState& moving,
                 const Situation& now, Step& step) {
    bool copies = false;
    for (const auto& [id, broker] : brokers) {
        const auto* const node = serving_broker(now.view, id);
        if (node == nullptr || (broker.is_known && broker.stops.empty())) {
            continue;
        }
        copies = true;
        if (broker.is_known) {
            moving.directories[id].is_new = false;
            step.orders.push_back(DiskMoveOrder{.node = node->name, .moves = broker.stops});
        }
    }
    return copies;
}

}  // namespace

bool follow_moves_on_disks(Operation& operation, MoveState& moving, SteadyTime last_progress,
                           const Situation& now, Step& step) {
    if (!begin_move_step(operation, moving, last_progress, now, step)) {
        return true;
    }
    std::vector places(operation.moves.count(), MovePlace::waits);
    auto brokers = survey_disks(operation.moves, moving, places, step);
    sum_up_moves(operation.moves, moving, now.now, step);
    bool is_busy = false;
    std::size_t waiting = 0;
    for (const auto& [id, broker] : brokers) {
        const bool has_work =
            !broker.is_known || broker.under_way > 0 ||
            (!broker.waiting.empty() && operation.state != OperationState::pausing);
        const bool is_away = serving_broker(now.view, id) == nullptr;
        if (has_work && is_away) {
            step.waits.push_back(broker_away(id));
        }
        // One that is lost for good must not keep a person from ending it.
        is_busy = is_busy || (has_work && (!is_away || operation.state == OperationState::running));
        waiting += has_work || !broker.waiting.empty() ? 1 : 0;
    }
    if (moving.abandoned) {
        if (!is_out_of_time(moving, now.now) && stop_copies(brokers, moving, now, step)) {
            return false;
        }
        is_busy = false;
    }
    if (!is_busy) {
        return end_moves(operation, moving, now, step, waiting, places);
    }
    if (go_on_moving(operation, moving, now, step)) {
        for (auto& [id, broker] : brokers) {
            if (const auto* const node = serving_broker(now.view, id)) {
                begin_on_disks(*node, broker, moving, step);
            }
        }
    }
    return false;
}

}  // namespace ballast::coordinator
