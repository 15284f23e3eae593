#include "coordinator/upkeep/healing.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <ranges>
#include "common/base/units.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/stray_rules.hpp"

namespace ballast::coordinator {
namespace {

// An ordinary restart is over by then, and needs no advice.
constexpr std::chrono::seconds kReportedAfter{20};

bool is_rack_lost(const ClusterView& view, const NodeView& dead) {
    return !dead.rack.empty() &&
           std::ranges::count(view.kafka.brokers, dead.rack, &KafkaView::Broker::rack) == 0;
}

// Empty if nothing forbids healing.
std::string healing_objection(const ClusterView& view, const NodeView& dead,
                              const OperationBook& book) {
    if (!dead.heard) {
        return "this coordinator has never reached its agent, so it may be on hold";
    }
    if (dead.on_hold || dead.intent == "stopped") {
        return "it is on hold or was stopped on purpose";
    }
    if (is_fresh(view, dead.heard) &&
        (!dead.incarnation.empty() || dead.code.ends_with("UNREACHABLE"))) {
        return "it is starting, or cannot reach the other nodes";
    }
    if (is_rack_lost(view, dead)) {
        return fmt::format("rack {} has no broker left", dead.rack);
    }
    for (const auto& node : view.nodes) {
        // A quorum node may share the dead broker's host, and the quorum works without it.
        if (&node != &dead && node.role == Role::kafka &&
            (!is_fresh(view, node.heard) || !is_registered(view.kafka, node.id))) {
            return node.name + " is down or unreachable too";
        }
    }
    if (way_to_controller(view) == nullptr) {
        return "Kafka has no active controller";
    }
    if (const auto* const active = book.active(); active != nullptr && active->by != kByHealing) {
        return active->id + " has not finished";
    }
    return {};
}

std::string advice_for_dead(const ClusterView& view, const NodeView& dead) {
    const auto& table = view.kafka.partitions;
    const auto broker = table.find_broker(dead.id);
    const auto brokers = nodes_of(view, Role::kafka).size();
    for (std::size_t place = 0; broker && place < table.partitions(); ++place) {
        if (const auto replicas = table.replicas(place);
            replicas.size() >= brokers && std::ranges::count(replicas, *broker) > 0 &&
            !table.at(place).is_canary) {
            return fmt::format(
                "if it will not come back, replace its host or disk and run `ballast node replace "
                "{}`; no other broker can take its replica of {}",
                dead.name, table.name(place));
        }
    }
    return fmt::format("if it will not come back, run `ballast rebalance --leave {}`", dead.name);
}

// The last operation that re-replicated this broker's partitions during its present absence.
const Operation* last_healing(const OperationBook& book, const OperationRequest& request,
                              WallTime since) {
    for (const auto& operation : book.all() | std::views::reverse) {
        if (operation.subject == request.subject && operation.ended.value_or(since) >= since) {
            return &operation;
        }
    }
    return nullptr;
}

}  // namespace

HealingStep decide_healing(HealingWatch& watch, const ClusterView& view, const OperationBook& book,
                           std::optional<std::chrono::milliseconds> after) {
    HealingStep step;
    if (!missing_facts(view).empty()) {
        for (auto& [id, absence] : watch.absent) {
            absence.eligible_since = view.now;
        }
        return step;
    }
    for (const auto* const node : nodes_of(view, Role::kafka)) {
        if (is_registered(view.kafka, node->id) || !holds_replicas(view, *node)) {
            watch.absent.erase(node->id);
            continue;
        }
        auto& absence = watch.absent.try_emplace(node->id, view.now, view.now).first->second;
        OperationRequest request{.work = {.kind = OperationKind::rebalance},
                                 .rebalance = {.leave = {node->name}, .only_required = true},
                                 .reason = node->name + " is dead",
                                 .by = kByHealing,
                                 .subject = "heal " + node->name};
        const auto* const last = last_healing(
            book, request,
            view.wall - std::chrono::duration_cast<WallTime::duration>(view.now - absence.since));
        const auto objection = last != nullptr && last->state == OperationState::cancelled
                                   ? last->id + " was cancelled"
                                   : healing_objection(view, *node, book);
        if (!objection.empty()) {
            absence.eligible_since = view.now;
        }
        if (book.active() != nullptr || view.now - absence.since < kReportedAfter) {
            continue;
        }
        auto message = node->name + " is down and still has replicas";
        if (after && !objection.empty()) {
            message += "; self-healing does not act because " + objection;
        } else if (after && view.now - absence.eligible_since < *after) {
            message += "; self-healing re-replicates them once it has been dead for " +
                       format_duration(*after);
        } else if (after) {
            step.request = std::move(request);
        }
        step.notices.push_back({.code = "DEAD_BROKER_REPLICAS",
                                .message = std::move(message),
                                .next_step = advice_for_dead(view, *node),
                                .nodes = {node->name}});
    }
    return step;
}

}  // namespace ballast::coordinator
