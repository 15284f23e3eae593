#include "coordinator/upkeep/slow_broker_healing.hpp"

#include <fmt/format.h>
#include "common/base/units.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/slow_brokers.hpp"

namespace ballast::coordinator {
namespace {

// It is empty if nothing forbids the stop or the kill.
std::string objection_to_stop(const ClusterView& view, const NodeView& slow,
                              const OperationBook& book) {
    if (slow.on_hold) {
        return "it is on hold";
    }
    for (const auto* const other : nodes_of(view, Role::kafka)) {
        if (other == &slow) {
            continue;
        }
        if (!is_fresh(view, other->heard) || other->state != node_state::kServing ||
            !is_registered(view.kafka, other->id)) {
            return other->name + " is not serving";
        }
    }
    // A reassignment can last for days, and stops no node.
    for (const auto& operation : book.all()) {
        if (is_in_foreground(operation) && acts(operation.state) &&
            operation.work.kind != OperationKind::rebalance) {
            return operation.id + " is running";
        }
    }
    return obstacle_to_removal(view, slow);
}

}  // namespace

SlowBrokerStep decide_slow_brokers(SlowBrokerWatch& watch, const ClusterView& view,
                                   const OperationBook& book, const SlowBrokerTimes& times) {
    SlowBrokerStep step;
    const auto earlier = std::exchange(watch, {});
    for (const auto* const node : nodes_of(view, Role::kafka)) {
        if (!times.stop_after || !is_fresh(view, node->heard) || node->incarnation.empty()) {
            continue;
        }
        const bool kills = node->intent == "stopped";
        const bool runs = node->state == node_state::kServing || node->state == node_state::kFrozen;
        const auto fencing = describe_fenced_leader(view, *node);
        const auto slowness = fencing.empty() ? describe_slowness(view, *node) : fencing;
        if (kills ? !times.kill_after || !has_sick_disk(*node) : !runs || slowness.empty()) {
            continue;
        }
        const auto key = fmt::format("{} {} {}", node->name, node->incarnation, node->intent);
        const auto since = watch[key] = earlier.contains(key) ? earlier.at(key) : view.now;
        const auto after = kills ? *times.kill_after : *times.stop_after;
        const auto objection = objection_to_stop(view, *node, book);
        if (objection.empty() && view.now - since >= after) {
            step.order = {
                .node = node->name,
                .incarnation = node->incarnation,
                .kills = kills,
                .reason = kills ? "it has not stopped within " + format_duration(after) : slowness,
                .is_fenced = !fencing.empty()};
        }
        const auto plan =
            kills ? fmt::format("if self-healing has stopped {}, it kills it after {}", node->name,
                                format_duration(after))
                  : fmt::format("self-healing stops {} once it has been {} for {}", node->name,
                                fencing.empty() ? "slow" : "fenced", format_duration(after));
        step.notices.push_back(
            {.code = "SLOW_BROKER_HEALING",
             .message = objection.empty()
                            ? plan
                            : fmt::format("self-healing does not {} {}, because {}",
                                          kills ? "kill" : "stop", node->name, objection),
             .next_step =
                 objection.empty()
                     ? fmt::format("to prevent that, run `ballast node hold {}`", node->name)
                     : "",
             .nodes = {node->name}});
    }
    return step;
}

}  // namespace ballast::coordinator
