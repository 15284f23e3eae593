#include "coordinator/operations/moving_replicas.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "common/units.hpp"
#include "coordinator/operations/leaders_return.hpp"
#include "coordinator/operations/move_measures.hpp"
#include "coordinator/operations/move_steps.hpp"
#include "coordinator/operations/move_survey.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kAskedAtOnce = 200;  // partitions in one request

void count_progress(const Moves& moves, const MoveSurvey& survey, const MoveAttention& moving,
                    MoveProgress& progress) {
    progress = {};
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto& move = (*moves.all)[i];
        const bool is_done =
            survey.place(i) == MovePlace::there || survey.place(i) == MovePlace::elsewhere;
        progress.partitions_done += is_done ? 1 : 0;
        const auto& have = moves.back ? move.to : move.from;
        for (const auto id : survey.target(move)) {
            if (std::ranges::find(have, id) == have.end()) {
                auto& bytes = progress.brokers[id];
                bytes.all += move.bytes;
                bytes.done += is_done ? move.bytes : 0;
            }
        }
    }
    for (auto& [id, bytes] : progress.brokers) {
        const auto copied = moving.copied.find(id);
        bytes.done += copied == moving.copied.end() ? 0 : copied->second;
    }
}

void ask_for_measures(const Moves& moves, const MoveSurvey& survey, Step& step) {
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto& move = (*moves.all)[i];
        if (const auto leader = survey.leader(i)) {
            ask_about(step.written, *leader, move.topic, move.partition);
        }
        if (survey.place(i) == MovePlace::moves) {
            for (const auto id : survey.takers(i)) {
                ask_about(step.copying, id, move.topic, move.partition);
            }
        }
    }
}

// As many as each broker may take at a time; larger ones come first in the plan.
void begin_next(const Operation& operation, const MoveSurvey& survey, const Situation& now,
                Step& step) {
    std::map<std::int32_t, std::size_t> takes;
    for (std::size_t i = 0; i < operation.moves.all->size(); ++i) {
        if (survey.place(i) == MovePlace::moves) {
            for (const auto id : survey.takers(i)) {
                ++takes[id];
            }
        }
    }
    Order order{.kind = OrderKind::move, .node = {}};
    std::set<std::int32_t> away;
    for (std::size_t i = 0; i < operation.moves.all->size(); ++i) {
        if (survey.place(i) != MovePlace::waits || order.moves.size() >= kAskedAtOnce) {
            continue;
        }
        const auto& move = (*operation.moves.all)[i];
        const auto may = std::ranges::all_of(survey.takers(i), [&](std::int32_t id) {
            const auto* const node = find_broker(now.view, id);
            if (node == nullptr || node->state != "SERVING" || !is_registered(now.view.kafka, id)) {
                away.insert(id);
                return false;
            }
            return takes[id] < kTakenAtOnce;
        });
        if (may) {
            for (const auto id : survey.takers(i)) {
                ++takes[id];
            }
            order.moves.push_back({.topic = move.topic,
                                   .partition = move.partition,
                                   .from = {},
                                   .to = survey.target(move)});
        }
    }
    for (const auto id : away) {
        step.waits.push_back(broker_away(id));
    }
    const auto* const controller = way_to_controller(now.view);
    if (order.moves.empty()) {
        return;
    }
    if (controller == nullptr) {
        step.waits.push_back({.code = "NO_CONTROLLER", .message = "Kafka has no controller now"});
        return;
    }
    order.node = controller->name;
    step.orders.push_back(std::move(order));
}

}  // namespace

RollPlan plan_moves(const ClusterView& view, const RollOptions& options) {
    RollPlan plan;
    Batch batch{.nodes = {}, .why = "replicas come and go"};
    for (const auto& name : options.nodes) {
        if (find_node(view, name) == nullptr) {
            plan.refused.push_back({.code = "NO_SUCH_NODE",
                                    .message = fmt::format("there is no node {}", name),
                                    .node = name});
        } else {
            batch.nodes.push_back(name);
        }
    }
    if (!batch.nodes.empty()) {
        plan.batches.push_back(std::move(batch));
    }
    return plan;
}

std::optional<Batch> next_moves(Operation& operation, Attention& /*attention*/,
                                const Situation& /*now*/, Step& /*step*/) {
    const auto bytes = operation.moves.bytes();
    Batch batch{.nodes = {},
                .why = fmt::format("{} partitions, {}", operation.moves.count(),
                                   bytes == 0 ? "no byte" : rounded_size(bytes))};
    for (const auto& node : operation.nodes) {
        batch.nodes.push_back(node.name);
    }
    return batch;
}

bool follow_moves(Operation& operation, Attention& attention, const Situation& now, Step& step) {
    if (!begin_move_step(operation, attention, now, step)) {
        return true;
    }
    if (auto missing = missing_facts(now.view); !missing.empty()) {
        step.waits = std::move(missing);
        return false;
    }
    const MoveSurvey survey(operation.moves, now.view.kafka.partitions);
    count_progress(operation.moves, survey, attention.moving, step.moved);
    sum_up_moves(operation.moves, attention.moving, now.now, step);
    ask_for_measures(operation.moves, survey, step);
    const auto waits = survey.count(MovePlace::waits);
    if (survey.count(MovePlace::moves) == 0 &&
        (waits == 0 || operation.state == OperationState::pausing)) {
        if (waits == 0 && return_leaders(survey.led_by_others(), attention, now, step) ==
                              LeadersReturn::under_way) {
            return false;
        }
        return end_moves(operation, attention, now, step, waits,
                         survey.count(MovePlace::elsewhere));
    }
    if (go_on_moving(operation, attention, now, step)) {
        begin_next(operation, survey, now, step);
    }
    return false;
}

}  // namespace ballast::coordinator
