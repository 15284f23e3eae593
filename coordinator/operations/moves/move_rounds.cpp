#include "coordinator/operations/moves/move_rounds.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/plural.hpp"

namespace ballast::coordinator {

void take_moves(RebalancePlan& plan, bool on_disks, Moves& moves) {
    if (on_disks) {
        moves.on_disks = std::make_shared<const std::vector<DiskMove>>(std::move(plan.disk_moves));
    }
    moves.all = std::make_shared<const std::vector<PartitionMove>>(std::move(plan.moves));
}

bool awaits_next_round(const Operation& operation) {
    return operation.state == OperationState::running && operation.moves.later > 0 &&
           std::ranges::all_of(operation.nodes,
                               [](const OperationNode& node) { return node.turn == Turn::done; });
}

void halt_before_round(Operation& operation, const std::string& why, WallTime at) {
    apply(operation, OperationEvent::lost, at,
          fmt::format("the next round cannot begin, with {} left to move: {}",
                      counted(operation.moves.later, "partition"), why));
    operation.code = kMovesRemain;
}

void begin_next_round(Operation& operation, RebalancePlan plan, WallTime at) {
    auto& moves = operation.moves;
    if (!plan.refused.empty()) {
        halt_before_round(operation, plan.refused.front().message, at);
        return;
    }
    if (!plan.warnings.empty() && !moves.request->accepts_fewer_replicas) {
        halt_before_round(operation,
                          "it would lower a replication factor, which was not confirmed. " +
                              plan.warnings.front().message,
                          at);
        return;
    }
    if (plan.later >= moves.later) {
        halt_before_round(operation,
                          "the last round has not reduced the work; another tool may be "
                          "reassigning partitions",
                          at);
        return;
    }
    moves.later = plan.later;
    if (plan.moves.empty() && plan.disk_moves.empty()) {
        operation.tell(at, "no other partition has to move");
        return;
    }
    take_moves(plan, moves.request->disks, moves);
    operation.nodes.clear();
    for (const auto& name : plan.nodes) {
        operation.nodes.emplace_back().name = name;
    }
    operation.work.options.nodes = std::move(plan.nodes);
    operation.tell(at, fmt::format("round {} begins", ++moves.round));
}

}  // namespace ballast::coordinator
