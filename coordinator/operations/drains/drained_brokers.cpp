#include "coordinator/operations/drains/drained_brokers.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include <ranges>
#include "common/base/text.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

bool is_open_drain(const Operation& operation) {
    return operation.work.kind == OperationKind::drain && must_be_kept(operation);
}

bool keeps_drained(const Operation& operation) {
    return operation.work.kind == OperationKind::drain && drain_state_of(operation).keeps_drained();
}

bool is_maintenance_drain(const Operation& operation) {
    return operation.work.kind == OperationKind::drain &&
           operation.request_key.starts_with("maintenance-");
}

OperationEvent event_that_ends(const Operation& drain) {
    return drain_state_of(drain).phase == DrainPhase::drained ? OperationEvent::resume
                                                              : OperationEvent::cancel;
}

std::set<std::int32_t> drained_brokers(const OperationBook& book) {
    std::set<std::int32_t> ids;
    for (const auto& drain : book.all() | std::views::filter(keeps_drained)) {
        for (const auto& [id, name] : drain_state_of(drain).brokers) {
            ids.insert(id);
        }
    }
    return ids;
}

std::vector<Notice> drain_notices(const OperationBook& book) {
    std::vector<Notice> notices;
    for (const auto& operation : book.all() | std::views::filter(is_open_drain)) {
        const auto drain = drain_state_of(operation);
        const auto undrain = fmt::format("`ballast node undrain {}`",
                                         fmt::join(drain.brokers | std::views::values, " "));
        const auto message = fmt::format("{} ({})", drain.message, drain.id);
        if (drain.phase == DrainPhase::drained) {
            notices.push_back({.code = "BROKER_DRAINED",
                               .message = message,
                               .next_step = is_maintenance_drain(operation)
                                                ? "`ballast maintenance end` also ends this drain"
                                                : "run " + undrain + " after the maintenance",
                               .degrades = drain.has_problem});
        } else if (drain.has_problem && drain.phase == DrainPhase::ended) {
            notices.push_back({.code = kOrderNotRestored,
                               .message = message,
                               .next_step = "fix the cause; the coordinator keeps trying",
                               .degrades = true});
        } else if (drain.has_problem) {
            notices.push_back(
                {.code = kDrainIncomplete,
                 .message = message,
                 .next_step = "fix the cause, and the drain continues; or run " + undrain,
                 .degrades = true});
        } else if (drain.is_paused) {
            notices.push_back({.code = kDrainIncomplete,
                               .message = drain.id + " was paused while it moved leaders",
                               .next_step = fmt::format("run `ballast operations resume {}` or {}",
                                                        drain.id, undrain)});
        }
    }
    return notices;
}

RollPlan plan_drain(const ClusterView& view, const RollOptions& options) {
    RollPlan plan{.batches = {{}}, .refused = missing_facts(view)};
    auto drained = view.own.drained;
    for (const auto& name : std::set(options.nodes.begin(), options.nodes.end())) {
        const auto* const node = find_node(view, name);
        if (node == nullptr || node->role != Role::kafka) {
            plan.refused.push_back(
                {.code = "NO_SUCH_NODE", .message = "there is no broker " + name, .node = name});
        } else if (!drained.insert(node->id).second) {
            plan.refused.push_back(
                {.code = "BROKER_DRAINED", .message = name + " is already drained", .node = name});
        }
        plan.batches.front().nodes.push_back(name);
    }
    if (plan.refused.empty() &&
        std::ranges::all_of(nodes_of(view, Role::kafka),
                            [&](const NodeView* node) { return drained.contains(node->id); })) {
        plan.refused.push_back(
            {.code = "NO_PLACE", .message = "no other broker is left to lead the partitions"});
    }
    return plan;
}

std::vector<Blocker> cordons_against_drain(const ClusterView& view,
                                           const std::map<std::int32_t, DiskUse>& disks,
                                           const std::vector<std::string>& names) {
    const auto& table = view.kafka.partitions;
    BrokerSet named;
    for (const auto id : table.brokers()) {
        named.push_back(std::ranges::count(names, fmt::format("kafka-{}", id)) > 0);
    }
    std::vector<Blocker> blockers;
    for (const auto& [id, use] : disks) {
        const auto cordoned =
            kafka::is_cordoned(use.directories) ? table.find_broker(id) : std::nullopt;
        NamedPartitions affected;
        for (std::size_t place = 0; cordoned && place < table.partitions(); ++place) {
            if (const auto replicas = table.replicas(place);
                replicas.size() > 1 && named[replicas.front()] &&
                std::ranges::count(replicas, *cordoned) > 0 && !is_canary(table, place)) {
                affected.add(table.name(place));
            }
        }
        if (affected.count > 0) {
            blockers.push_back(
                {.code = "BROKER_CORDONED",
                 .message = fmt::format(
                     "kafka-{} is cordoned, so Kafka refuses to reorder the replicas of {}; remove "
                     "its cordoned.log.dirs, or wait until its decommission has finished",
                     id, words(affected)),
                 .node = fmt::format("kafka-{}", id),
                 .partitions = affected});
        }
    }
    return blockers;
}

std::vector<std::int32_t> avoiding_drained(std::vector<std::int32_t> replicas,
                                           const std::set<std::int32_t>& drained) {
    std::ranges::rotate(
        replicas, std::ranges::find_if(replicas, [&](auto id) { return !drained.contains(id); }));
    return replicas;
}

ClusterView with_original_orders(ClusterView view, const OperationBook& book) {
    auto& table = view.kafka.partitions;
    const ReorderedPartitions partitions(table);
    for (const auto& operation : book.all() | std::views::filter(is_open_drain)) {
        for (const auto& entry : operation.handover.reordered) {
            const auto place = partitions.find(entry);
            if (const auto steps = place ? rotation_between(replica_ids(table, *place), entry.from)
                                         : std::nullopt) {
                table.rotate(*place, *steps);
            }
        }
    }
    return view;
}

}  // namespace ballast::coordinator
