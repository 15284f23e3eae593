// The previews of restarts, reassignments and operations with stages.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast {
namespace {

std::string expected_time(std::int64_t seconds) {
    return format_duration(std::chrono::seconds{seconds});
}

std::string load_range(const api::Spread& spread) {
    return fmt::format("{:.0f}% to {:.0f}%", 100 * spread.least, 100 * spread.most);
}

api::Names load_row(const api::RebalancePlanBroker& broker) {
    const auto& [node, before, after] = broker;
    const auto change = [](const std::string& from, const std::string& to) {
        return from == to ? from : fmt::format("{} -> {}", from, to);
    };
    return {node, change(rounded_size(before.bytes), rounded_size(after.bytes)),
            change(std::to_string(before.leaders), std::to_string(after.leaders)),
            before.traffic.is_set()
                ? change(rounded_size(*before.traffic) + "/s", rounded_size(*after.traffic) + "/s")
                : "not measured"};
}

void add_disk_moves(Preview& preview, const std::vector<api::RebalancePlanOnDisk>& moves) {
    PreviewTable table{{"Broker", "Partition", "Size", "From", "To"}};
    std::int64_t bytes = 0;
    for (const auto& move : moves) {
        bytes += move.bytes;
        table.rows.push_back({move.node, fmt::format("{}-{}", move.topic, move.partition),
                              rounded_size(move.bytes), move.from, move.to});
    }
    preview.summary.push_back(fmt::format("This moves {} with {} to other log directories.",
                                          counted(moves.size(), "replica"), rounded_size(bytes)));
    add_table(preview, std::move(table));
}

api::Names describe_reassignments(const api::RebalancePlan& plan) {
    // A plan that stops short of an even load can copy less than this bound.
    return {fmt::format("This would reassign {} and copy {}{}.",
                        counted(plan.partitions.size(), "partition"), rounded_size(plan.bytes),
                        plan.least_bytes > 0 && plan.least_bytes <= plan.bytes
                            ? fmt::format(" (minimum possible: {})", rounded_size(plan.least_bytes))
                            : ""),
            fmt::format("The broker load relative to the target is {} now, and {} afterwards.",
                        load_range(plan.before), load_range(plan.after))};
}

void add_member_changes(Preview& preview, const api::StagedPlan& plan) {
    const auto& goal = plan.goal;
    if (!goal.leaving.empty()) {
        preview.summary.push_back(
            fmt::format("{} would be {}.", join(goal.leaving, ", "),
                        goal.role == "kafka" ? "drained and removed" : "removed"));
    }
    for (const auto& [name, rack] : *plan.details.racks) {
        preview.summary.push_back(fmt::format("{} would join the cluster in rack {}.", name, rack));
    }
    if (plan.details.racks->empty() && !goal.joining.empty()) {
        preview.summary.push_back(
            fmt::format("{} would join the cluster.", join(goal.joining, ", ")));
    }
}

Preview details_preview(const api::PlanDetails& details) {
    Preview preview{.warnings = *details.warnings};
    for (const auto& feature : *details.left_disabled) {
        preview.notes.push_back(
            feature + " stays disabled; `ballast upgrade finalize --eligible-leaders` enables it");
    }
    if (!details.changes->empty()) {
        add_table(preview, {{"Feature", "Now", "Afterwards"},
                            to_vector(*details.changes, [](const api::FeatureChange& change) {
                                return api::Names{change.key, std::to_string(change.old),
                                                  std::to_string(change.new_)};
                            })});
    }
    if (details.warning.is_set()) {
        preview.warnings.push_back(*details.warning);
    }
    if (details.next.is_set()) {
        preview.notes.push_back("the next step is: " + *details.next);
    }
    // The request names this loss by `loss_id`. That of a quorum's recovery is its very purpose.
    if (details.loss.is_set() || *details.data_loss) {
        add_effects(preview, {{.kind = guard::EffectKind::loses_records,
                               .object_id = *details.loss_id,
                               .message = details.loss.optional().value_or(
                                   fmt::format("{} was the last in-sync replica of\n{}",
                                               *details.node, trim(*details.partitions))),
                               .is_intended = details.source.is_set()}});
    }
    return preview;
}

}  // namespace

Preview roll_preview(const api::Plan& plan) {
    Preview preview{.notes = *plan.notes};
    PreviewTable table{{"Batch", "Expected", "Nodes", "Why"}};
    for (const auto& batch : plan.batches) {
        table.rows.push_back({std::to_string(batch.number), expected_time(batch.expected_seconds),
                              join(batch.nodes, ", "), batch.why});
        std::ranges::copy(batch.nodes, std::back_inserter(preview.restarts));
    }
    if (plan.last.is_set()) {
        preview.notes.push_back(
            fmt::format("{} restarts last: {}", plan.last->node, plan.last->why));
    }
    for (const auto& cost : plan.costs) {
        preview.warnings.push_back(
            fmt::format("unavailable during the restart: {} ({})", cost.message, cost.code));
    }
    if (plan.refused.empty() && !table.rows.empty()) {
        preview.summary = {fmt::format("This restarts {} in about {}.",
                                       counted(preview.restarts.size(), "node"),
                                       expected_time(plan.expected_seconds))};
    } else {
        preview.summary = {"This plan restarts no node."};
        preview.restarts.clear();
        preview.changes_nothing = plan.refused.empty();
    }
    if (!table.rows.empty()) {
        add_table(preview, std::move(table));
    }
    for (const auto& blocker : plan.refused) {
        add_objection(preview,
                      Objection{blocker.code, (blocker.node.empty() ? "" : blocker.node + ": ") +
                                                  blocker.message});
    }
    return preview;
}

Preview rebalance_preview(const api::RebalancePlan& plan) {
    Preview preview;
    for (const auto& broker : *plan.cordoned) {
        preview.notes.push_back(
            broker + " is cordoned: it gets no replica, and its partitions move only if they must");
    }
    if (plan.remaining_metadata.is_set()) {
        preview.warnings.push_back(*plan.remaining_metadata);
    }
    for (const auto& blocker : plan.refused) {
        add_objection(preview, Objection{blocker.code, blocker.message});
    }
    if (!preview.refusals.empty()) {
        return preview;
    }
    if (!plan.on_disks->empty()) {
        add_disk_moves(preview, *plan.on_disks);
    } else if (!plan.partitions.empty()) {
        preview.summary = describe_reassignments(plan);
    } else if (plan.brokers->empty()) {
        add_objection(
            preview, Objection{"NOTHING_TO_DO", "no replica has to move to another log directory"});
    } else {
        add_objection(
            preview,
            Objection{"NOTHING_TO_DO",
                      fmt::format("no replica has to move: broker load is {} of the target, "
                                  "and no reassignment would improve that",
                                  load_range(plan.before))});
        preview.notes.emplace_back(
            "A rebalance evens out bytes and traffic, not replica counts. Large partitions, racks "
            "and free space limit how even the load can be.");
    }
    if (plan.later > 0) {
        preview.summary.push_back(
            fmt::format("After that, further rounds move {} more.", plan.later));
    }
    if (!plan.brokers->empty()) {
        add_table(preview, {{"Broker", "Data", "Leaders", "Client traffic"},
                            to_vector(*plan.brokers, load_row)});
    }
    return preview;
}

Preview staged_preview(const api::StagedPlan& plan) {
    auto preview = details_preview(plan.details);
    if (const auto& refusal = plan.refusal; refusal.is_set()) {
        add_objection(preview, Objection{*refusal->code, *refusal->message, *refusal->option});
        return preview;
    }
    add_member_changes(preview, plan);
    preview.steps = to_vector(plan.stages, &api::StagedPlanStage::summary);
    return preview;
}

}  // namespace ballast
