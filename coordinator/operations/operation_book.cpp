#include "coordinator/operations/operation_book.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/text.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/next_document.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

Refusal refusal(const char* code, std::string message) {
    return {
        .error = {ErrorKind::refused, std::move(message), code}, .blockers = {}, .operation = {}};
}

auto* find_active(auto& operations) {
    const auto found = std::ranges::find_if(
        operations, [](const auto& operation) { return !is_over(operation.state); });
    return found == operations.end() ? nullptr : &*found;
}

bool has_node_in_hand(const Operation& operation) {
    return std::ranges::any_of(operation.nodes,
                               [](const auto& node) { return node.turn == Turn::in_hand; });
}

bool is_same(const Operation& operation, const OperationRequest& request) {
    return operation.work == request.work && operation.reason == request.reason &&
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
                        .history = {}};
    for (const auto& batch : plan.batches) {
        for (const auto& name : batch.nodes) {
            OperationNode node;
            node.name = name;
            node.role = find_node(view, name)->role;
            operation.nodes.push_back(std::move(node));
        }
    }
    operation.tell(now, fmt::format("requested by {}{}", request.by,
                                    request.reason.empty() ? "" : ": " + request.reason));
    if (auto words = step_in_words(request.work.document); !words.empty()) {
        operation.tell(now, std::move(words));
    }
    for (const auto& cost : plan.costs) {
        operation.tell(now, fmt::format("downtime was allowed: {}", cost.message));
    }
    return operation;
}

}  // namespace

OperationBook::OperationBook(std::vector<Operation> kept)
    : operations_(std::make_move_iterator(kept.begin()), std::make_move_iterator(kept.end())) {}

std::expected<OperationBook::Begun, Refusal> OperationBook::begin(const OperationRequest& request,
                                                                  const ClusterView& view,
                                                                  WallTime now) {
    if (const auto* const known = find_key(request.key)) {
        if (is_same(*known, request)) {
            return Begun{.operation = known, .fresh = false};
        }
        return std::unexpected(refusal(
            "KEY_REUSED",
            fmt::format(
                "this Idempotency-Key was already used for a different request, which started {}",
                known->id)));
    }
    auto* const other = active();
    if (other != nullptr && (!request.supersede || has_node_in_hand(*other))) {
        auto told = refusal(
            "OPERATION_ACTIVE",
            fmt::format(
                "{} is {}, and only one operation can be active at a time{}", other->id,
                to_lower(to_string(other->state)),
                has_node_in_hand(*other)
                    ? "; wait for it, or cancel it, which lets the nodes in progress finish first"
                    : "; let it finish, cancel it, or replace it with --supersede where the "
                      "command has that option (`supersede` in the API)"));
        told.operation = other->id;
        return std::unexpected(std::move(told));
    }
    const auto plan = row_of(request.work.kind).plan(view, request.work.options);
    if (!plan.refused.empty()) {
        auto told =
            is_not_known(plan)
                ? refusal("NOT_KNOWN",
                          "the cluster state is not known well enough to tell whether this "
                          "operation is safe")
                : refusal("NOT_SAFE",
                          "not every node can be restarted safely in the current cluster state");
        told.blockers = plan.refused;
        return std::unexpected(std::move(told));
    }
    if (plan.batches.empty()) {
        return std::unexpected(
            refusal("NOTHING_TO_DO", "no node of the cluster matches the request"));
    }
    const auto number = operations_.empty() ? 1 : operations_.back().number + 1;
    if (other != nullptr) {
        apply(*other, OperationEvent::cancel, now,
              fmt::format("superseded by {}-{}", to_string(request.work.kind), number));
        apply(*other, OperationEvent::idle, now, other->message);
    }
    operations_.push_back(make_operation(request, plan, view, number, now));
    if (operations_.size() > kMost) {
        operations_.pop_front();
    }
    return Begun{.operation = &operations_.back(), .fresh = true};
}

bool OperationBook::lacks_facts(const OperationRequest& request, const ClusterView& view) const {
    return active() == nullptr &&
           is_not_known(row_of(request.work.kind).plan(view, request.work.options));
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
    // What is so already is no mistake.
    if ((event == OperationEvent::pause && found->state == OperationState::paused) ||
        (event == OperationEvent::resume && found->state == OperationState::running) ||
        (event == OperationEvent::cancel && found->state == OperationState::cancelled)) {
        return &*found;
    }
    if (is_over(found->state)) {
        return fail(
            ErrorKind::refused,
            fmt::format("{} has already ended: it is {}", id, to_lower(to_string(found->state))),
            "OPERATION_OVER");
    }
    if (event == OperationEvent::cancel && found->state == OperationState::paused &&
        found->moves.all) {
        // What has moved has to go back.
        apply(*found, OperationEvent::resume, now, "by " + by);
        for (auto& node : found->nodes) {
            node.turn = Turn::in_hand;
        }
    }
    if (!apply(*found, event, now, "by " + by)) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is {}, so it cannot {}", id, to_lower(to_string(found->state)),
                                to_string(event)),
                    "NOT_NOW");
    }
    return &*found;
}

Operation* OperationBook::active() {
    return find_active(operations_);
}

const Operation* OperationBook::active() const {
    return find_active(operations_);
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
