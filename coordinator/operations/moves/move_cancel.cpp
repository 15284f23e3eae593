#include "coordinator/operations/moves/move_cancel.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/moves/move_steps.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/min_isr.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kCancelledAtOnce = 1000;
constexpr std::chrono::seconds kCancelledAgain{1};

// With ZooKeeper, or with unclean leader election, Kafka even drops the last in-sync replica.
bool keeps_min_isr(const KafkaView& kafka, const PartitionView& partition,
                   const MoveSurvey::Ids& kept, std::int64_t incoming) {
    bool drops_in_sync = false;
    auto left = incoming;
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        const auto id = kafka.partitions.brokers()[partition.replicas[i]];
        if ((partition.isr >> i & 1U) == 0) {
            continue;
        }
        if (std::ranges::find(kept, id) == kept.end()) {
            drops_in_sync = true;
        } else if (is_registered(kafka, id)) {
            ++left;
        }
    }
    if (!drops_in_sync) {
        return true;
    }
    const auto replicas = static_cast<int>(kept.size());
    return left >= std::clamp(MinIsr(kafka).most(partition).value_or(replicas), 1, replicas);
}

}  // namespace

const NodeView* reassignment_broker(const ClusterView& view) {
    const auto* const controller = way_to_controller(view);
    const bool is_away = controller != nullptr && serving_broker(view, controller->id) == nullptr;
    // In KRaft mode every broker forwards these requests.
    return is_away && has_controllers(view) ? any_serving_broker(view) : controller;
}

bool may_go_back(const KafkaView& kafka, const PartitionView& partition,
                 const MoveSurvey::Ids& target) {
    MoveSurvey::Ids present;
    for (const auto replica : partition.replicas) {
        present.push_back(kafka.partitions.brokers()[replica]);
    }
    return keeps_min_isr(kafka, partition, target, copies_made(present, target));
}

bool cancel_reassignments(const Moves& moves, const MoveSurvey& survey, MoveState& moving,
                          const Situation& now, Step& step) {
    const auto& kafka = now.view.kafka;
    MoveOrder order;
    NamedPartitions needed;
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto& move = (*moves.all)[i];
        const auto at = survey.in_table(i);
        const bool is_outbound = survey.place(i) == MovePlace::outbound;
        if (!at || (!is_outbound && (survey.place(i) != MovePlace::moves || !moving.abandoned))) {
            continue;
        }
        if (!keeps_min_isr(kafka, kafka.partitions.at(*at), is_outbound ? move.from : move.to, 0)) {
            needed.add(kafka.partitions.name(*at));
        } else if (order.moves.size() < kCancelledAtOnce) {
            order.moves.push_back(
                {.topic = move.topic, .partition = move.partition, .from = {}, .to = {}});
        }
    }
    if (needed.count > 0) {
        step.waits.push_back(
            {.code = "UNDER_MIN_ISR",
             .message = fmt::format("cancelling the reassignment of {} would leave too few in-sync "
                                    "replicas",
                                    words(needed)),
             .partitions = needed});
    }
    if (order.moves.empty()) {
        moving.cancel_problem.clear();
        return false;
    }
    const auto* const broker = reassignment_broker(now.view);
    if (broker == nullptr) {
        step.waits.push_back(
            {.code = "NO_CONTROLLER", .message = "Kafka has no active controller"});
    } else if (now.now - moving.cancelled >= kCancelledAgain) {
        moving.cancelled = now.now;
        order.node = broker->name;
        step.orders.push_back(std::move(order));
    }
    return true;
}

std::string describe_remains(const Moves& moves, const MoveSurvey& survey) {
    NamedPartitions running;
    NamedPartitions moved;
    NamedPartitions doubled;
    const PartitionMove* example = nullptr;
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto& move = (*moves.all)[i];
        const auto place = survey.place(i);
        const auto name = fmt::format("{}-{}", move.topic, move.partition);
        if (place == MovePlace::waits) {
            moved.add(name);
        } else if (place == MovePlace::moves || place == MovePlace::outbound) {
            running.add(name);
        }
        if (survey.keeps_both_sets(i)) {
            doubled.add(name);
            example = &move;
        }
    }
    std::vector<std::string> sentences;
    if (running.count > 0) {
        sentences.push_back(fmt::format(
            "Kafka is still reassigning {} (see `ballast kafka reassign-partitions --list`).",
            all_named(running)));
    }
    if (moved.count > 0) {
        sentences.push_back(
            fmt::format("The original assignment was not restored for {}.", all_named(moved)));
    }
    if (example != nullptr) {
        sentences.push_back(fmt::format(
            "Both the old and the new replicas remain for {}. Once those brokers are in sync, "
            "remove the extra replicas of each topic, for example with `ballast rebalance --topic "
            "{} --replication-factor {}`.",
            all_named(doubled), example->topic, example->from.size()));
    }
    return join(sentences, " ");
}

}  // namespace ballast::coordinator
