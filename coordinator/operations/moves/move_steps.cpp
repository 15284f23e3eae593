#include "coordinator/operations/moves/move_steps.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>

#include "common/base/plural.hpp"
#include "common/base/units.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/operations/journal/incomplete.hpp"
#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::milliseconds kClientsWait{2000};

// Bytes a second, of what has been copied in the last half minute.
std::int64_t measure_pace(MoveState& moving, std::int64_t done, SteadyTime now) {
    constexpr std::chrono::seconds kApart{3};
    constexpr std::size_t kSamples = 10;
    auto& pace = moving.pace;
    if (!pace.empty() && done < pace.back().second) {
        pace.clear();  // it goes back
    }
    if (pace.empty() || now - pace.back().first >= kApart) {
        pace.emplace_back(now, done);
    }
    if (pace.size() > kSamples) {
        pace.pop_front();
    }
    const std::chrono::duration<double> time = pace.back().first - pace.front().first;
    return time.count() > 0
               ? static_cast<std::int64_t>(
                     static_cast<double>(pace.back().second - pace.front().second) / time.count())
               : 0;
}

// The agents reassign and recreate the canary themselves.
std::size_t count_skipped(const Moves& moves, const std::vector<MovePlace>& places,
                          MovePlace place) {
    std::size_t count = 0;
    for (std::size_t i = 0; i < places.size(); ++i) {
        if (places[i] == place &&
            (moves.on_disks || (*moves.all)[i].topic != kafka::kCanaryTopic)) {
            ++count;
        }
    }
    return count;
}

// It is empty if nothing was skipped.
std::string describe_skipped(const Moves& moves, const std::vector<MovePlace>& places) {
    std::vector<std::string> parts;
    if (const auto count = count_skipped(moves, places, MovePlace::elsewhere); count > 0) {
        parts.push_back(counted(count, "partition") + " that someone else reassigned" +
                        (moves.on_disks ? " or whose disk failed" : ""));
    }
    if (const auto count = count_skipped(moves, places, MovePlace::gone); count > 0) {
        parts.push_back(moves.on_disks ? counted(count, "replica") + " that disappeared"
                                       : counted(count, "partition") + " whose topic was deleted");
    }
    return parts.empty()
               ? ""
               : fmt::format("skipped {} during the operation", fmt::join(parts, " and "));
}

template <class Move>
void keep_finished(std::shared_ptr<const std::vector<Move>>& moves,
                   const std::vector<MovePlace>& places) {
    auto finished = std::make_shared<std::vector<Move>>();
    for (std::size_t i = 0; i < places.size(); ++i) {
        if (places[i] == MovePlace::there) {
            finished->push_back((*moves)[i]);
        }
    }
    moves = std::move(finished);
}

}  // namespace

bool begin_move_step(Operation& operation, MoveState& moving, SteadyTime last_progress,
                     const Situation& now, Step& step) {
    const bool turns_back = operation.state == OperationState::cancelling && !operation.moves.back;
    for (auto& node : operation.nodes) {
        // A resumed operation may be cancelled before it has taken its brokers in hand again.
        if (turns_back && node.began) {
            node.turn = Turn::in_hand;
        }
    }
    step.phases.clear();
    for (const auto& node : operation.nodes) {
        step.phases.push_back(node.turn == Turn::in_hand ? NodePhase::moving : phase_of(node.turn));
    }
    if (std::ranges::find(step.phases, NodePhase::moving) == step.phases.end()) {
        return false;
    }
    if (turns_back) {
        operation.moves.back = true;
        moving.throttle.topics = ThrottleState::Topics::not_known;
        moving.least_lag.clear();
        moving.problem.clear();
        moving.replaces_at_once = false;
        operation.tell(now.wall,
                       operation.moves.round == 1
                           ? "moving the reassigned replicas back to their original location"
                           : "moving the replicas of this round back; those of earlier rounds stay "
                             "where they are");
    }
    if (operation.moves.back && !moving.abandoned && now.now - last_progress >= kCancelAbandons) {
        moving.abandoned = now.now;
        operation.tell(now.wall, fmt::format("the cancel has made no progress for {}, so no more "
                                             "replicas are moved back",
                                             format_duration(kCancelAbandons)));
    }
    return true;
}

void sum_up_moves(const Moves& moves, MoveState& moving, SteadyTime now, Step& step) {
    auto& progress = step.moved;
    progress.partitions = moves.count();
    progress.limit = moving.throttle.rate;
    for (auto& [id, bytes] : progress.brokers) {
        bytes.done = std::min(bytes.done, bytes.all);
        progress.bytes.all += bytes.all;
        progress.bytes.done += bytes.done;
    }
    progress.rate = measure_pace(moving, progress.bytes.done, now);
}

void tell_problems(const MoveState& moving, Step& step) {
    step.waits.insert(step.waits.end(), moving.failures.begin(), moving.failures.end());
    for (const auto* const problem : {&moving.cancel_problem, &moving.problem}) {
        if (!problem->empty()) {
            step.waits.push_back({.code = "KAFKA_REFUSES", .message = *problem});
        }
    }
}

bool is_out_of_time(const MoveState& moving, SteadyTime now) {
    constexpr std::chrono::seconds kCleansUp{15};
    return moving.abandoned && now - *moving.abandoned >= kCleansUp;
}

std::string all_named(const NamedPartitions& partitions) {
    const auto more = partitions.count - partitions.names.size();
    return fmt::format("{}{}", fmt::join(partitions.names, ", "),
                       more == 0 ? "" : fmt::format(" and {} more", more));
}

bool go_on_moving(Operation& operation, MoveState& moving, const Situation& now, Step& step) {
    step.waits.push_back({.code = "REPLICAS_MOVE",
                          .message = fmt::format("{} of {} partitions and {} of {} have been moved",
                                                 step.moved.partitions_done, step.moved.partitions,
                                                 rounded_size(step.moved.bytes.done),
                                                 rounded_size(step.moved.bytes.all))});
    tell_problems(moving, step);
    if (const auto limit = operation.moves.limit; limit > 0 && limit <= moving.inbound) {
        step.waits.push_back({.code = "THROTTLE_TOO_LOW",
                              .message = fmt::format(
                                  "client writes use {}/s of a broker's throttle of {}/s, so the "
                                  "new replicas may never catch up. Cancel the operation and start "
                                  "it again with a higher throttle, or with the automatic one",
                                  rounded_size(moving.inbound), rounded_size(limit))});
    }
    if (!keep_limits(operation, moving, now, step) || operation.state == OperationState::pausing) {
        return false;
    }
    auto waits = clients_waiting(now.view, kClientsWait);
    if (waits) {
        step.waits.push_back(*waits);
    }
    return !waits;
}

bool end_moves(Operation& operation, MoveState& moving, const Situation& now, Step& step,
               std::size_t waiting, const std::vector<MovePlace>& places) {
    if (!lift_limits(operation, moving.throttle, now, step)) {
        return false;
    }
    for (auto& node : operation.nodes) {
        if (node.turn == Turn::in_hand) {
            node.turn = waiting == 0 && !operation.moves.back ? Turn::done : Turn::waiting;
            node.ended = now.wall;
        }
    }
    auto& moves = operation.moves;
    if (const auto skipped = describe_skipped(moves, places); waiting == 0 && !skipped.empty()) {
        if (!moves.back && moves.later == 0) {
            if (count_skipped(moves, places, MovePlace::elsewhere) > 0) {
                complete_except(operation, now.wall, skipped);
            } else {
                apply(operation, OperationEvent::complete, now.wall, skipped);
            }
            // Every move of an operation that is done counts as made.
            if (moves.on_disks) {
                keep_finished(moves.on_disks, places);
            } else {
                keep_finished(moves.all, places);
            }
            return false;
        }
        operation.tell(now.wall, skipped);
    }
    if (!step.remains.empty()) {
        tell_problems(moving, step);
        end_incomplete_cancel(operation, now.wall, step);
        return false;
    }
    return true;
}

Blocker broker_away(std::int32_t id) {
    return {.code = "BROKER_AWAY",
            .message =
                fmt::format("kafka-{} is not serving, so the reassignments to it are waiting", id),
            .node = fmt::format("kafka-{}", id)};
}

}  // namespace ballast::coordinator
