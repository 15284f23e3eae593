#include "coordinator/operations/moves/move_measures.hpp"

#include <algorithm>

#include "coordinator/operations/moves/move_survey.hpp"

namespace ballast::coordinator {
namespace {

template <class Move>
MoveState::Size size_at(std::int32_t broker, const Move& move,
                        const std::map<std::int32_t, DiskUse>& told) {
    const auto use = told.find(broker);
    if (use == told.end()) {
        return {};
    }
    const auto sizes = use->second.partitions.find(move.topic);
    const auto at = static_cast<std::size_t>(move.partition);
    if (sizes == use->second.partitions.end() || at >= sizes->second.size() ||
        sizes->second[at] < 0) {
        return {};
    }
    return {.broker = broker, .bytes = sizes->second[at]};
}

// Its leader alone was asked.
MoveState::Size size_at_leader(const PartitionMove& move, const Measures& measures) {
    for (const auto* const brokers : {&move.from, &move.to}) {
        for (const auto broker : *brokers) {
            if (const auto size = size_at(broker, move, measures.written); size.broker >= 0) {
                return size;
            }
        }
    }
    return {};
}

// Kafka counts against a limit all that passes for such a partition, also to replicas in sync.
std::int64_t most_written(MoveState& moving, const Moves& moves, const Measures& measures) {
    moving.sizes.resize(moves.count());
    const auto growth = [&](std::size_t move, MoveState::Size size) {
        const auto before = std::exchange(moving.sizes[move], size);
        return before.broker == size.broker ? std::max<std::int64_t>(size.bytes - before.bytes, 0)
                                            : 0;
    };
    std::map<std::int32_t, std::int64_t> sent;
    std::map<std::int32_t, std::int64_t> taken;
    for (std::size_t i = 0; i < moves.count(); ++i) {
        if (moves.on_disks) {
            const auto& move = (*moves.on_disks)[i];
            taken[move.broker] += growth(i, size_at(move.broker, move, measures.written));
            continue;
        }
        const auto& move = (*moves.all)[i];
        const auto size = size_at_leader(move, measures);
        const auto bytes = growth(i, size);
        sent[size.broker] += bytes * (std::ssize(move.from) - 1 + copies_made(move.from, move.to));
        const auto& have = moves.back ? move.to : move.from;
        for (const auto id : moves.back ? move.from : move.to) {
            taken[id] += std::ranges::find(have, id) == have.end() ? bytes : 0;
        }
    }
    std::int64_t most = 0;
    for (const auto* const all : {&sent, &taken}) {
        for (const auto& [broker, bytes] : *all) {
            most = std::max(most, bytes);
        }
    }
    return most;
}

void note_lags(MoveState& moving, const Moves& moves, const Measures& measures) {
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto& move = (*moves.all)[i];
        for (const auto id : moves.back ? move.from : move.to) {
            const auto copy = size_at(id, move, measures.copying);
            if (copy.broker >= 0 && moving.sizes[i].broker >= 0) {
                note_lag(moving, i, id, moving.sizes[i].bytes - copy.bytes);
            }
        }
    }
}

}  // namespace

void note_lag(MoveState& moving, std::size_t move, std::int32_t broker, std::int64_t bytes) {
    auto& least = moving.least_lag.try_emplace({move, broker}, INT64_MAX).first->second;
    if (const auto lag = std::max<std::int64_t>(bytes, 0); lag < least) {
        least = lag;
        ++moving.gains;
    }
}

void ask_about(Step::Asked& asked, std::int32_t broker, const std::string& topic,
               std::int32_t partition) {
    auto& topics = asked[broker];
    if (topics.empty() || topics.back().topic != topic) {
        topics.push_back({.topic = topic, .partitions = {}});
    }
    topics.back().partitions.push_back(partition);
}

void note_measures(MoveState& moving, const Moves& moves, Measures measures) {
    moving.copied.clear();
    for (const auto& [broker, use] : measures.copying) {
        moving.copied[broker] = use.bytes;
    }
    const std::chrono::duration<double> time =
        measures.taken - std::exchange(moving.sized, measures.taken);
    const auto bytes = static_cast<double>(most_written(moving, moves, measures));
    moving.inbound = time.count() > 0 ? static_cast<std::int64_t>(bytes / time.count()) : 0;
    note_lags(moving, moves, measures);
    if (moves.on_disks) {
        for (auto& [broker, use] : measures.written) {
            moving.directories[broker] = {.told = std::move(use.directories)};
        }
    }
}

}  // namespace ballast::coordinator
