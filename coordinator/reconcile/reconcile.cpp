#include "coordinator/reconcile/reconcile.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/text.hpp"
#include "coordinator/operations/journal/incomplete.hpp"
#include "coordinator/operations/journal/pool_change.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/reconcile/cordons.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

constexpr int kMostAttempts = 6;

struct StagedKind {
    OperationKind kind;
    std::vector<Stage> (*stages)(const Goal& goal);
    Decision (*cancel)(const StageInput& input);
};

constexpr std::array kStagedKinds{
#define BALLAST_KIND(...)
#define BALLAST_STAGED_KIND(kind, stages, cancel, ...) \
    StagedKind{OperationKind::kind, stages, cancel},
#include "coordinator/operations/kinds.def"
};

const StagedKind& staged_kind(OperationKind kind) {
    return *std::ranges::find(kStagedKinds, kind, &StagedKind::kind);
}

// A client cannot use this Idempotency-Key, because it contains a colon.
std::string attempt_of(const Operation& operation, const StageRecord& stage) {
    return fmt::format("{}:{}:{}", operation.id, stage.name, stage.attempts);
}

// A move between pools starts some brokers in its first stage, and stops the others later.
bool is_changed_by_stage(const Staged& staged, const std::string& node) {
    const bool joins = std::ranges::count(staged.goal.joining, node) > 0;
    return !moves_between_pools(staged.goal) || joins == (staged.current() == staged.stages.data());
}

void set_turns(Operation& operation, Turn turn, WallTime at) {
    for (auto& node : operation.nodes) {
        if (turn == Turn::in_hand && !is_changed_by_stage(*operation.staged, node.name)) {
            node.turn = Turn::waiting;
            continue;
        }
        node.turn = turn;
        if (turn == Turn::in_hand && !node.began) {
            node.began = at;
        } else if (turn == Turn::done) {
            node.ended = at;
        }
    }
}

// The operation has the state of its child, apart from a pause or cancel that the child lacks.
std::optional<Action> follow_child(Operation& operation, const Operation& child) {
    using enum OperationState;
    if (operation.state == cancelling) {
        return child.state == cancelling ? std::nullopt
                                         : std::optional(Action{.name = kCancelChild});
    }
    if (operation.state == pausing && child.state == running) {
        return Action{.name = kPauseChild};
    }
    if (operation.state != child.state) {
        operation.state = child.state;
        operation.message = child.message;
        operation.code = child.code;
    }
    return std::nullopt;
}

void stop_with(Operation& operation, OperationEvent event, std::string code,
               const std::string& message, WallTime at) {
    apply(operation, event, at, message);
    operation.code = std::move(code);
}

std::optional<Action> wind_up(Operation& operation, StageRecord& stage, Decision decision,
                              const StageMemory& memory, const Observed& seen) {
    if (decision.verb == Decision::Verb::wait && seen.now - memory.began < kCancelEnds) {
        stage.code = std::move(decision.code);
        stage.message = std::move(decision.message);
        return std::move(decision.action);
    }
    stage.code.clear();
    stage.message.clear();
    set_turns(operation, Turn::waiting, seen.wall);
    const bool is_complete = decision.is_done();
    auto message = operation.message;
    if (!decision.message.empty()) {
        message += (is_complete ? "; " : "; the cancel could not finish: ") + decision.message;
    }
    stop_with(operation, OperationEvent::idle, is_complete ? operation.code : kCancelIncomplete,
              message, seen.wall);
    return std::nullopt;
}

void repeat_from(Operation& operation, const Decision& decision, const Observed& seen) {
    const auto at = seen.wall;
    // One reassignment moves a limited number of partitions, so a large cluster needs more rounds.
    const auto most =
        kMostAttempts + static_cast<int>(2 * seen.view.kafka.partitions.partitions() / kMostMoves);
    auto& stages = operation.staged->stages;
    const auto first = std::ranges::find(stages, decision.stage, &StageRecord::name);
    if (first->attempts >= most) {
        stop_with(operation, OperationEvent::cancel, "TOO_MANY_ATTEMPTS",
                  fmt::format("{}, even after {} attempts", decision.message, most), at);
        return;
    }
    operation.tell(at, decision.message);
    std::for_each(first, stages.end(),
                  [](StageRecord& stage) { stage.state = StageState::waiting; });
}

void finish_stage(Operation& operation, StageRecord& stage, Decision decision, WallTime at) {
    stage.state = decision.is_done() ? StageState::done : StageState::skipped;
    stage.items = std::move(decision.items);
    if (decision.reorder) {
        operation.handover.reordered.push_back(*std::move(decision.reorder));
    }
    if (!decision.message.empty()) {
        operation.tell(at, std::move(decision.message));
    }
}

std::optional<Action> carry_on(Operation& operation, StageRecord& stage, Decision decision,
                               StageMemory& memory, const Observed& seen) {
    using Verb = Decision::Verb;
    if (decision.is_patient) {
        memory.progressed = seen.now;
    }
    if (!decision.remaining) {
        memory.least_remaining.reset();
    } else if (*decision.remaining < memory.least_remaining.value_or(INT64_MAX)) {
        memory.least_remaining = decision.remaining;
        memory.progressed = memory.improved = seen.now;
    }
    if (decision.verb == Verb::wait &&
        seen.now - memory.progressed >= operation.progress_deadline) {
        decision = Decision::halt(kNoProgress, std::move(decision.message));
    }
    const bool waits = decision.verb == Verb::wait;
    stage.code = waits ? decision.code : "";
    stage.message = waits ? decision.message : "";
    switch (decision.verb) {
        case Verb::wait:
            if (decision.action && decision.action->child) {
                auto& child = *decision.action->child;
                // A child is steered with its parent, and a drain must be steered by itself.
                child.parent = row_of(child.work.kind).runs_in_background ? "" : operation.id;
                child.key = attempt_of(operation, stage);
                child.by = operation.by;
                child.reason = operation.reason;
            }
            return std::move(decision.action);
        case Verb::done:
        case Verb::skip:
            finish_stage(operation, stage, std::move(decision), seen.wall);
            break;
        case Verb::repeat:
            repeat_from(operation, decision, seen);
            break;
        case Verb::halt:
        case Verb::fail:
            stop_with(operation,
                      decision.verb == Verb::halt ? OperationEvent::lost : OperationEvent::cancel,
                      std::move(decision.code), decision.message, seen.wall);
            break;
    }
    return std::nullopt;
}

void enter_stage(Operation& operation, StageRecord& record, const Stage& stage, WallTime at) {
    const auto& stages = operation.staged->stages;
    record.state = StageState::running;
    ++record.attempts;
    set_turns(operation, stage.holds_nodes ? Turn::in_hand : Turn::waiting, at);
    operation.tell(at, fmt::format("stage {} of {}: {}", &record - stages.data() + 1, stages.size(),
                                   stage.summary));
}

void complete_if_finished(Operation& operation, WallTime at) {
    if (operation.staged->current() == nullptr) {
        set_turns(operation, Turn::done, at);
        std::vector<std::string> undone;
        for (const auto& stage : operation.staged->stages) {
            if (stage.state == StageState::skipped) {
                undone.insert(undone.end(), stage.items.begin(), stage.items.end());
            }
        }
        complete_except(operation, at, join(undone, "; "));
    }
}

}  // namespace

std::vector<Stage> stages_of(OperationKind kind, const Goal& goal) {
    return staged_kind(kind).stages(goal);
}

Staged plan_stages(OperationKind kind, Goal goal) {
    Staged staged{.goal = std::move(goal), .stages = {}};
    for (const auto& stage : stages_of(kind, staged.goal)) {
        staged.stages.push_back({.name = std::string(stage.name)});
    }
    return staged;
}

std::optional<Action> reconcile(Operation& operation, StageMemory& memory, const Observed& seen) {
    complete_if_finished(operation, seen.wall);
    auto* const record = operation.staged->current();
    if (record == nullptr || is_over(operation.state)) {
        return std::nullopt;
    }
    if (const auto* const active = seen.book.child_of(operation.id)) {
        if (memory.attempt != active->id) {
            memory = {.attempt = active->id};
        }
        record->operation = active->id;
        record->code.clear();
        record->message.clear();
        auto steering = follow_child(operation, *active);
        return steering ? steering : cordons_to_set(operation, *active, memory, seen);
    }
    if (operation.state == OperationState::pausing) {
        apply(operation, OperationEvent::idle, seen.wall, {});
    }
    if (!acts(operation.state)) {
        memory = {};
        return std::nullopt;
    }
    const auto stages = stages_of(operation.work.kind, operation.staged->goal);
    const auto stage = std::ranges::find(stages, record->name, &Stage::name);
    const bool is_cancelling = operation.state == OperationState::cancelling;
    if (!is_cancelling && stage == stages.end()) {
        stop_with(operation, OperationEvent::cancel, "UNKNOWN_STAGE",
                  "this version of Ballast does not know the stage " + record->name, seen.wall);
        return std::nullopt;
    }
    if (!is_cancelling && record->state == StageState::waiting) {
        enter_stage(operation, *record, *stage, seen.wall);
    }
    const auto attempt = attempt_of(operation, *record);
    if (auto key = is_cancelling ? "cancel" : attempt; memory.attempt != key) {
        memory = {.attempt = std::move(key), .began = seen.now, .progressed = seen.now};
    }
    const StageInput input{.operation = operation,
                           .goal = operation.staged->goal,
                           .stage = *record,
                           .child = seen.book.find_key(attempt),
                           .seen = seen,
                           .memory = memory};
    if (input.child != nullptr) {
        record->operation = input.child->id;
    }
    if (is_cancelling) {
        return wind_up(operation, *record, staged_kind(operation.work.kind).cancel(input), memory,
                       seen);
    }
    auto action = carry_on(operation, *record, stage->decide(input), memory, seen);
    complete_if_finished(operation, seen.wall);
    return action;
}

void note_unobservable(Operation& operation, StageMemory& memory, const Error& error,
                       const OperationBook& book, SteadyTime now, WallTime wall) {
    constexpr const char* kUnobservable = "unobservable";
    const auto message = "the coordinator cannot read the state of the nodes: " + error.message;
    const bool has_child = book.child_of(operation.id) != nullptr;
    if (operation.state == OperationState::cancelling && !has_child) {
        apply(operation, OperationEvent::idle, wall, "the cancel could not finish: " + message);
        return;
    }
    if (auto* const stage = operation.staged->current()) {
        stage->code = "STAGE_FAILED";
        stage->message = message;
    }
    if (has_child || !acts(operation.state)) {
        memory = {};
    } else if (memory.attempt.empty()) {
        memory = {.attempt = kUnobservable, .began = now, .progressed = now};
    } else if (now - memory.progressed >= operation.progress_deadline) {
        stop_with(operation, OperationEvent::lost, kNoProgress, message, wall);
    }
}

void note_outcome(StageMemory& memory, const Action& action, Result<ActionReport> report,
                  SteadyTime now) {
    if (report && !report->notes.empty()) {
        memory.progressed = now;
    }
    const auto* const before = memory.outcome_of(action.name);
    const bool goes_on = before != nullptr && before->report.has_value() == report.has_value();
    const auto first = goes_on ? before->first : now;
    memory.outcomes.insert_or_assign(
        action.name,
        StageMemory::Outcome{.report = std::move(report), .first = first, .last = now});
}

}  // namespace ballast::coordinator
