#include "coordinator/operations/stalls.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/document/migration.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// A throttled copy advances in bursts, and a JVM takes its time to stop and to start.
constexpr std::chrono::seconds kMovesStall{60};
constexpr std::chrono::seconds kOthersStall{120};
constexpr std::chrono::seconds kCancelStalls{30};
constexpr std::size_t kMostReasons = 5;
// These waits say how far an operation is, not what holds it up.
constexpr std::array<std::string_view, 2> kNoReason{"REPLICAS_MOVE", kNoProgress};

bool waits_for(const Step& step, std::string_view code) {
    return std::ranges::find(step.waits, code, &Blocker::code) != step.waits.end();
}

std::string reasons_of(const Step& step) {
    std::vector<std::string_view> reasons;
    for (const auto& wait : step.waits) {
        if (reasons.size() < kMostReasons && std::ranges::count(kNoReason, wait.code) == 0 &&
            std::ranges::count(reasons, wait.message) == 0) {
            reasons.emplace_back(wait.message);
        }
    }
    return fmt::format("{}", fmt::join(reasons, "; "));
}

// There are only so many of them, so a node that fails again and again soon shows no new one.
std::vector<std::string> milestones_of(const Operation& operation, const NodesInHand& nodes,
                                       const ClusterView& view, const Step& step) {
    std::vector<std::string> reached{fmt::format("moved {}", step.moved.partitions_done),
                                     fmt::format("behind {}", step.catching_up.count),
                                     fmt::format("leaders {}", step.leaders_away)};
    if (row_of(operation.work.kind).turns.loads_nodes) {
        return reached;
    }
    for (const auto& node : operation.nodes) {
        const auto* const seen = find_node(view, node.name);
        if (node.turn == Turn::in_hand && seen != nullptr) {
            const auto known = nodes.find(node.name);
            reached.push_back(fmt::format("{} {} {} {} {}", node.name, seen->state, seen->code,
                                          seen->incarnation == node.incarnation,
                                          known == nodes.end() ? 0 : known->second.recovered));
        }
    }
    return reached;
}

std::chrono::seconds stalls_after(const Operation& operation, const Step& step) {
    if (waits_for(step, "REPLICA_FAILED") || waits_for(step, "KAFKA_REFUSES")) {
        return kLookForFailures;
    }
    if (operation.state == OperationState::cancelling) {
        return kCancelStalls;
    }
    return operation.moves.all ? kMovesStall : kOthersStall;
}

// Rounded down, so that the message does not change with each step.
std::string idle_in_words(SteadyTime::duration idle) {
    const auto minutes = std::chrono::floor<std::chrono::minutes>(idle);
    return minutes.count() > 0 ? format_duration(minutes)
                               : format_duration(idle / kLookForFailures * kLookForFailures);
}

std::string remains_of(const Operation& operation, const Step& step) {
    if (operation.moves.all) {
        // A step that could not look at the partitions has not counted them.
        return step.moved.partitions > 0
                   ? step.remains
                   : "It is not known which partitions are back, and reassignments may still be "
                     "running (see `ballast kafka reassign-partitions --list`).";
    }
    std::vector<std::string_view> names;
    bool hands_back = false;
    for (const auto& node : operation.nodes) {
        if (node.turn == Turn::in_hand) {
            names.emplace_back(node.name);
            hands_back = hands_back || (operation.work.kind == OperationKind::migrate &&
                                        node.role == Role::controller &&
                                        operation.work.document.phase == document::kReverted.name);
        }
    }
    if (hands_back) {
        return "ZooKeeper has not taken over from the KRaft controllers, so Kafka may have no "
               "controller. Run `ballast migrate revert` again.";
    }
    return names.empty() ? "" : fmt::format("{} did not finish.", fmt::join(names, ", "));
}

}  // namespace

void note_stage(const Operation& operation, ProgressState& progress, SteadyTime now) {
    auto stage = fmt::format("{} {} {}", to_string(operation.state), operation.work.document.step,
                             std::ranges::count(operation.nodes, Turn::done, &OperationNode::turn));
    if (progress.operation != operation.id || progress.stage != stage) {
        progress = {.operation = operation.id, .stage = std::move(stage), .last = now};
    }
}

void watch_progress(Operation& operation, ProgressState& progress, const NodesInHand& nodes,
                    MoveState& moving, const Situation& now, Step& step) {
    if (!acts(operation.state)) {
        return;
    }
    note_stage(operation, progress, now.now);
    if (step.has_progressed) {
        progress.last = now.now;
    }
    bool advanced = std::exchange(progress.gains, moving.gains) != moving.gains;
    for (auto& milestone : milestones_of(operation, nodes, now.view, step)) {
        advanced = progress.milestones.insert(std::move(milestone)).second || advanced;
    }
    if (advanced) {
        progress.last = now.now;
        if (!moving.abandoned) {
            moving.failures.clear();
        }
    }
    const auto idle = now.now - progress.last;
    if (operation.state == OperationState::cancelling && idle >= kCancelEnds && !step.fenced &&
        !operation.work.document.rollout.is_undoing) {  // That has its own deadline.
        end_incomplete_cancel(operation, now.wall, step);
        step.orders.clear();
    } else if (idle >= stalls_after(operation, step)) {
        step.waits.push_back({.code = kNoProgress,
                              .message = fmt::format("{} has made no progress for {}", operation.id,
                                                     idle_in_words(idle))});
    }
}

void end_incomplete_cancel(Operation& operation, WallTime at, const Step& step) {
    std::vector<std::string> sentences{"The cancel could not finish."};
    if (auto remains = remains_of(operation, step); !remains.empty()) {
        sentences.push_back(std::move(remains));
    }
    if (operation.moves.limited_topics || !operation.moves.limited_brokers.empty()) {
        sentences.emplace_back(
            "The remaining replication throttles are removed as soon as the brokers answer.");
    }
    if (const auto reasons = reasons_of(step); !reasons.empty()) {
        sentences.push_back("Reason: " + reasons);
    }
    apply(operation, OperationEvent::idle, at, join(sentences, " "));
    operation.code = kCancelIncomplete;
}

PlannedRestarts operation_health(const Operation* operation, const Step& last_step) {
    auto health = planned_restarts(operation);
    if (operation == nullptr) {
        return health;
    }
    const auto& id = operation->id;
    const auto stall = std::ranges::find(last_step.waits, kNoProgress, &Blocker::code);
    if (operation->state == OperationState::halted) {
        health.trouble = {
            .code = "OPERATION_HALTED",
            .severity = Severity::warning,
            .message = fmt::format("{} is halted: {}", id, operation->message),
            .next_step =
                operation->code == kClientErrors
                    ? ""
                    : fmt::format("fix the cause, then run `ballast operations resume {0}`; or "
                                  "run `ballast operations cancel {0}`",
                                  id)};
    } else if (acts(operation->state) &&
               (stall != last_step.waits.end() || waits_for(last_step, "JOURNAL_NOT_WRITTEN"))) {
        const auto reasons = reasons_of(last_step);
        health.trouble = {
            .code = "OPERATION_STALLED",
            .severity = Severity::warning,
            .message = (stall == last_step.waits.end() ? id + " cannot continue" : stall->message) +
                       (reasons.empty() ? "" : ": " + reasons),
            .next_step =
                operation->state == OperationState::cancelling
                    ? fmt::format("the cancel ends after {} without progress; `ballast operations "
                                  "explain {}` then shows what remains",
                                  format_duration(kCancelEnds), id)
                    : fmt::format("fix the cause, or run `ballast operations cancel {}`", id)};
    }
    return health;
}

}  // namespace ballast::coordinator
