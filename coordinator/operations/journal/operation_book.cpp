#include "coordinator/operations/journal/operation_book.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/text.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/journal/maintenance_marks.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

namespace ballast::coordinator {
namespace {

Refusal refusal(const char* code, std::string message) {
    return {
        .error = {ErrorKind::refused, std::move(message), code}, .blockers = {}, .operation = {}};
}

auto* find_active(auto& operations, bool staged) {
    const auto found = std::ranges::find_if(operations, [staged](const auto& operation) {
        return is_in_foreground(operation) && operation.staged.has_value() == staged;
    });
    return found == operations.end() ? nullptr : &*found;
}

bool may_run_beside(const OperationRequest& request, const Operation& other) {
    if (!request.parent.empty()) {
        return other.staged.has_value();
    }
    const auto& kind = row_of(request.work.kind);
    return kind.runs_in_background || (request.staged && kind.runs_beside != nullptr &&
                                       kind.runs_beside(request.staged->goal, other));
}

// Its child, or its nodes in progress, would be left behind.
bool may_be_superseded(const Operation& operation) {
    return !operation.staged && operation.parent.empty() &&
           std::ranges::count(operation.nodes, Turn::in_hand, &OperationNode::turn) == 0;
}

// A roll that only waits for nodes which cannot start must not block their repair.
bool yields_to_repair(const Operation& other, const Work& work, const ClusterView& view) {
    if (!row_of(work.kind).turns.starts_failing_nodes || !other.parent.empty() ||
        other.work.kind != OperationKind::roll) {
        return false;
    }
    bool is_stuck = false;
    for (const auto& node : other.nodes) {
        const auto* const seen = find_node(view, node.name);
        if (seen != nullptr && is_failing(view, *seen) && seen->state == node_state::kHeld &&
            std::ranges::count(work.options.nodes, node.name) > 0) {
            is_stuck = true;
        } else if (node.turn == Turn::in_hand) {
            return false;
        }
    }
    return is_stuck;
}

void add_goal_nodes(Operation& operation, const ClusterView& view) {
    const auto& goal = operation.staged->goal;
    for (const auto* const names : {&goal.joining, &goal.leaving, &goal.nodes}) {
        for (const auto& name : *names) {
            const auto* const seen = find_node(view, name);
            operation.nodes.push_back(
                {.name = name, .role = seen == nullptr ? goal.role : seen->role});
        }
    }
}

Result<void> steer_one(Operation& operation, OperationEvent event, const std::string& by,
                       WallTime now) {
    const auto& id = operation.id;
    // What is so already is no mistake.
    if ((event == OperationEvent::pause && operation.state == OperationState::paused) ||
        (event == OperationEvent::resume && operation.state == OperationState::running) ||
        (event == OperationEvent::cancel && operation.state == OperationState::cancelled)) {
        return {};
    }
    if (is_over(operation.state)) {
        return fail(
            ErrorKind::refused,
            fmt::format("{} has already ended: it is {}", id, to_lower(to_string(operation.state))),
            "OPERATION_OVER");
    }
    if (event == OperationEvent::cancel && operation.state == OperationState::paused &&
        operation.moves.all) {
        // What has moved has to go back.
        apply(operation, OperationEvent::resume, now, "by " + by);
        for (auto& node : operation.nodes) {
            node.turn = Turn::in_hand;
        }
    }
    if (event == OperationEvent::cancel && !acts(operation.state) &&
        (operation.staged || !is_in_foreground(operation))) {
        operation.state = OperationState::running;  // It has to undo what it began.
    }
    if (!apply(operation, event, now, "by " + by)) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is {}, so it cannot {}", id,
                                to_lower(to_string(operation.state)), to_string(event)),
                    "NOT_NOW");
    }
    return {};
}

bool is_same(const Operation& operation, const OperationRequest& request) {
    return operation.request_digest == request.digest && operation.work == request.work &&
           operation.reason == request.reason &&
           operation.progress_deadline == request.progress_deadline;
}

// That, and nothing else, stands in the way.
bool is_not_known(const RollPlan& plan) {
    return !plan.refused.empty() && std::ranges::all_of(plan.refused, &Blocker::unknown);
}

Operation make_operation(const OperationRequest& request, const RollPlan& plan,
                         const ClusterView& view, std::uint64_t number, WallTime now) {
    Operation operation{.number = number,
                        .id = fmt::format("{}-{}", to_string(request.work.kind), number),
                        .reason = request.reason,
                        .by = request.by,
                        .request_key = request.key,
                        .work = request.work,
                        .moves = request.moves,
                        .progress_deadline = request.progress_deadline,
                        .message = {},
                        .created = now,
                        .ended = {},
                        .nodes = {},
                        .expected = plan.expected,
                        .expected_left = plan.expected,
                        .history = {},
                        .staged = request.staged,
                        .parent = request.parent,
                        .request_digest = request.digest,
                        .subject = request.subject,
                        .clients = {.accepted = request.accepted_errors},
                        .rest = request.rest};
    if (operation.staged) {
        add_goal_nodes(operation, view);
    }
    for (const auto& batch : plan.batches) {
        for (const auto& name : batch.nodes) {
            OperationNode node;
            node.name = name;
            node.role = find_node(view, name)->role;
            operation.nodes.push_back(std::move(node));
        }
    }
    operation.tell(now, request.parent.empty()
                            ? fmt::format("requested by {}{}", request.by,
                                          request.reason.empty() ? "" : ": " + request.reason)
                            : "started by " + request.parent);
    if (auto words = step_in_words(request.work.document); !words.empty()) {
        operation.tell(now, std::move(words));
    }
    if (!request.warning.empty()) {
        operation.tell(now, "warning: " + request.warning);
    }
    for (const auto& cost : plan.costs) {
        operation.tell(now, fmt::format("downtime was allowed: {}", cost.message));
    }
    return operation;
}

}  // namespace

bool is_in_foreground(const Operation& operation) {
    return !is_over(operation.state) && !row_of(operation.work.kind).runs_in_background &&
           !is_stalled_maintenance(operation);
}

bool is_stalled_maintenance(const Operation& operation) {
    const auto* const stage = operation.staged ? operation.staged->current() : nullptr;
    return stage != nullptr && stage->code == kMaintenanceStalled && !is_over(operation.state);
}

Refusal refusal_by(const Operation& other) {
    if (other.work.kind == OperationKind::maintenance && other.staged) {
        auto told = refusal(
            "OPERATION_ACTIVE",
            fmt::format("host {0} is in maintenance ({1}), and other operations wait until it is "
                        "back in service; run `ballast maintenance end {0}`, or if the host does "
                        "not return, `ballast operations cancel {1}`",
                        other.staged->goal.host, other.id));
        told.operation = other.id;
        return told;
    }
    auto told = refusal(
        "OPERATION_ACTIVE",
        fmt::format(
            "{} is {}, and only one operation can be active at a time{}", other.id,
            to_lower(to_string(other.state)),
            may_be_superseded(other)
                ? "; let it finish, or cancel it"
                : "; wait for it, or cancel it, which lets the nodes in progress finish first"));
    told.operation = other.id;
    return told;
}

Refusal key_reused_by(const Operation& other) {
    return refusal(
        "KEY_REUSED",
        "this Idempotency-Key was already used for a different request, which started " + other.id);
}

std::expected<RollPlan, Refusal> plan_turns(const OperationRequest& request,
                                            const ClusterView& view) {
    auto plan =
        request.staged ? RollPlan{} : row_of(request.work.kind).plan(view, request.work.options);
    if (!plan.refused.empty()) {
        auto told =
            is_not_known(plan)
                ? refusal("NOT_KNOWN",
                          "the cluster state is not known well enough to tell whether this "
                          "operation is safe")
                : refusal(
                      "NOT_SAFE",
                      request.work.kind == OperationKind::drain
                          ? "these nodes cannot be drained"
                          : "not every node can be restarted safely in the current cluster state");
        if (row_of(request.work.kind)
                .plan(view, with_consent(request.work.options))
                .refused.empty()) {
            told.error.advice =
                fmt::format("{{{}}} accepts this downtime", row_of(Risk::unavailable).member);
        }
        told.blockers = plan.refused;
        return std::unexpected(std::move(told));
    }
    if (plan.batches.empty() && !request.staged) {
        return std::unexpected(
            refusal("NOTHING_TO_DO", "no node of the cluster matches the request"));
    }
    return plan;
}

std::expected<void, Refusal> OperationBook::check_has_room(const OperationRequest& request,
                                                           const ClusterView& view) const {
    const auto* const obstacle = obstacle_to(request);
    if (obstacle == nullptr) {
        return {};
    }
    // Only the sole unfinished operation can be superseded.
    const bool is_alone = find_active(operations_, true) == nullptr;
    const bool may_go = is_alone && may_be_superseded(*obstacle);
    if ((may_go && request.supersede) ||
        (is_alone && yields_to_repair(*obstacle, request.work, view))) {
        return {};
    }
    auto told = refusal_by(*obstacle);
    if (may_go && !request.staged && request.work.kind != OperationKind::drain) {
        told.error.advice = "where it is offered, {supersede} replaces that operation";
    }
    return std::unexpected(std::move(told));
}

OperationBook::OperationBook(std::vector<Operation> kept)
    : operations_(std::make_move_iterator(kept.begin()), std::make_move_iterator(kept.end())) {}

std::expected<OperationBook::Begun, Refusal> OperationBook::begin(const OperationRequest& request,
                                                                  const ClusterView& view,
                                                                  WallTime now) {
    if (const auto* const known = find_key(request.key)) {
        if (is_same(*known, request)) {
            return Begun{.operation = known, .fresh = false};
        }
        return std::unexpected(key_reused_by(*known));
    }
    TRY_VOID(check_has_room(request, view));
    auto* const other = obstacle_to(request) == nullptr ? nullptr : worker();
    TRY(const auto plan, plan_turns(request, view));
    const auto number = operations_.empty() ? 1 : operations_.back().number + 1;
    if (other != nullptr) {
        apply(*other, OperationEvent::cancel, now,
              fmt::format("superseded by {}-{}", to_string(request.work.kind), number));
        apply(*other, OperationEvent::idle, now, other->message);
    }
    auto operation = make_operation(request, plan, view, number, now);
    if (row_of(request.work.kind).changes_desired_state) {
        operation.clients.suspects = find_suspect_errors(operations_, view, now);
    }
    return Begun{.operation = &adopt(std::move(operation)), .fresh = true};
}

Operation& OperationBook::adopt(Operation operation) {
    if (!operations_.empty() && operation.number <= operations_.back().number) {
        operation.number = operations_.back().number + 1;
        operation.id = fmt::format("{}-{}", to_string(operation.work.kind), operation.number);
    }
    if (const auto oldest = std::ranges::find_if_not(operations_, must_be_kept);
        operations_.size() >= kMost && oldest != operations_.end()) {
        operations_.erase(oldest);
    }
    return operations_.emplace_back(std::move(operation));
}

bool OperationBook::lacks_facts(const OperationRequest& request, const ClusterView& view) const {
    if (has_stages(request.work.kind) || obstacle_to(request) != nullptr) {
        return false;
    }
    // A host that stalls for a few seconds, for example on its disk, is no reason for a refusal.
    const auto is_briefly_silent = [&](const NodeView& node) {
        return node.heard && !is_fresh(view, node.heard) && view.now - *node.heard < 3 * view.fresh;
    };
    const auto plan = row_of(request.work.kind).plan(view, request.work.options);
    return is_not_known(plan) ||
           (!plan.refused.empty() && std::ranges::any_of(view.nodes, is_briefly_silent));
}

void OperationBook::take_back(std::string_view id) {
    if (!operations_.empty() && operations_.back().id == id) {
        operations_.pop_back();
    }
}

void OperationBook::restore(const Operation& before) {
    const auto found = std::ranges::find(operations_, before.id, &Operation::id);
    if (found != operations_.end()) {
        *found = before;
    }
}

Result<const Operation*> OperationBook::steer(std::string_view id, OperationEvent event,
                                              const std::string& by, WallTime now) {
    const auto found = std::ranges::find(operations_, id, &Operation::id);
    if (found == operations_.end()) {
        return fail(ErrorKind::not_found, fmt::format("there is no operation {}", id));
    }
    auto* const parent = is_over(found->state) ? nullptr : find_to_change(found->parent);
    auto& root = parent == nullptr || is_over(parent->state) ? *found : *parent;
    TRY_VOID(steer_one(root, event, by, now));
    if (child_of(root.id) != nullptr) {
        // If the child cannot follow, the operation returns to the child's state.
        (void)steer_one(*worker(), event, by, now);
    }
    return &*found;
}

Operation* OperationBook::worker() {
    return find_active(operations_, false);
}

const Operation* OperationBook::worker() const {
    return find_active(operations_, false);
}

const Operation* OperationBook::active() const {
    const auto* const found = worker();
    return found == nullptr ? find_active(operations_, true) : found;
}

const Operation* OperationBook::child_of(std::string_view parent) const {
    const auto* const found = worker();
    return found != nullptr && found->parent == parent ? found : nullptr;
}

const Operation* OperationBook::obstacle_to(const OperationRequest& request) const {
    const auto found = std::ranges::find_if(operations_, [&](const Operation& other) {
        return is_in_foreground(other) && !may_run_beside(request, other);
    });
    return found == operations_.end() ? nullptr : &*found;
}

const Operation* OperationBook::find_key(std::string_view key) const {
    const auto found = std::ranges::find(operations_, key, &Operation::request_key);
    return key.empty() || found == operations_.end() ? nullptr : &*found;
}

Operation* OperationBook::find_to_change(std::string_view id) {
    const auto found = std::ranges::find(operations_, id, &Operation::id);
    return found == operations_.end() ? nullptr : &*found;
}

const Operation* OperationBook::find(std::string_view id) const {
    const auto found = std::ranges::find(operations_, id, &Operation::id);
    return found == operations_.end() ? nullptr : &*found;
}

}  // namespace ballast::coordinator
