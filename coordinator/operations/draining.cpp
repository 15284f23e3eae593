#include "coordinator/operations/draining.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/handover.hpp"
#include "coordinator/operations/leaders_return.hpp"
#include "coordinator/operations/replica_orders.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// A broker's metadata can lag behind an election.
constexpr std::chrono::seconds kElectionShows{3};

std::vector<std::string> drained_names(const Operation& drain) {
    std::vector<std::string> names;
    std::ranges::transform(drain.nodes, std::back_inserter(names), &OperationNode::name);
    return names;
}

void drain_brokers(Operation& operation, Attention& attention, const Situation& now, Step& step) {
    if (!hand_over_leaders(operation, attention, now, step)) {
        return;
    }
    const auto led = still_led(operation, now.view);
    if (led.count > 0 && now.now - attention.handover.ordered < kElectionShows) {
        return;
    }
    auto message = fmt::format("{} {} drained", join(drained_names(operation), ", "),
                               operation.nodes.size() == 1 ? "is" : "are");
    if (led.count > 0) {
        message += fmt::format(", except for {}, which no other in-sync replica could take over",
                               words(led));
    }
    operation.handover.is_drained = true;
    operation.state = OperationState::pausing;
    apply(operation, OperationEvent::idle, now.wall, message);
    operation.code = kDrained;
}

bool undrain_brokers(Operation& operation, Attention& attention, const Situation& now, Step& step) {
    step.waits = missing_facts(now.view);
    if (const auto left = count_changed_orders(operation.handover, now.view.kafka.partitions);
        left > 0) {
        step.waits.push_back(
            {.code = "RESTORING_ORDER",
             .message = "restoring the replica order of " + counted(left, "partition")});
    }
    if (!step.waits.empty() || *now.view.kafka.taken <= attention.handover.ordered ||
        !leaders_are_back(operation, attention, now, step)) {
        return false;
    }
    for (auto& node : operation.nodes) {
        node.turn = operation.state == OperationState::running ? Turn::done : Turn::waiting;
        node.ended = now.wall;
    }
    return true;
}

}  // namespace

RollPlan plan_drain(const ClusterView& view, const RollOptions& options) {
    RollPlan plan{.batches = {{}}, .refused = missing_facts(view)};
    const std::set names(options.nodes.begin(), options.nodes.end());
    for (const auto& name : names) {
        const auto* const node = find_node(view, name);
        if (node == nullptr || node->role != Role::kafka) {
            plan.refused.push_back(
                {.code = "NO_SUCH_NODE", .message = "there is no broker " + name, .node = name});
        }
        plan.batches.front().nodes.push_back(name);
    }
    if (plan.refused.empty() && names.size() == nodes_of(view, Role::kafka).size()) {
        plan.refused.push_back(
            {.code = "NO_PLACE", .message = "no other broker is left to lead the partitions"});
    }
    return plan;
}

std::optional<Batch> next_drained(Operation& operation, Attention& /*attention*/,
                                  const Situation& /*now*/, Step& /*step*/) {
    return Batch{.nodes = drained_names(operation),
                 .why = "leadership moves, and no data is copied"};
}

bool follow_drain(Operation& operation, Attention& attention, const Situation& now, Step& step) {
    for (auto& node : operation.nodes) {
        if (node.turn == Turn::in_hand && find_node(now.view, node.name) == nullptr) {
            leave_out(operation, node, now.wall, "it is no longer part of the cluster");
        }
    }
    if (std::ranges::count(operation.nodes, Turn::in_hand, &OperationNode::turn) == 0) {
        return true;
    }
    step.phases.assign(operation.nodes.size(), NodePhase::moving);
    if (operation.state == OperationState::pausing) {
        apply(operation, OperationEvent::idle, now.wall, {});
    } else if (operation.state == OperationState::running && !operation.handover.is_drained) {
        drain_brokers(operation, attention, now, step);
    } else {
        return undrain_brokers(operation, attention, now, step);
    }
    return false;
}

std::string undrain_command(const Operation& drain) {
    return "ballast node undrain " + join(drained_names(drain), " ");
}

}  // namespace ballast::coordinator
