#include "tests/sim/operator/coordinator_model.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <ranges>
#include <utility>
#include <variant>

#include "common/base/json.hpp"
#include "common/document/members.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/moves/move_measures.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/reconcile/cordons.hpp"
#include "coordinator/reconcile/member_goals.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "coordinator/upkeep/settings_repair.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

namespace {

std::unexpected<Error> refused_by(const std::vector<Blocker>& blockers) {
    return fail(ErrorKind::refused, blockers.front().message,
                std::ranges::any_of(blockers, &Blocker::unknown) ? "NOT_KNOWN" : "NOT_SAFE");
}

std::unexpected<Error> nothing_to_do() {
    return fail(ErrorKind::refused, "there is nothing to do", "NOTHING_TO_DO");
}

void count_changes(const Operation& before, const Operation& after, Counts& counts) {
    const auto kind = to_string(after.work.kind);
    if (after.state != before.state && !acts(after.state)) {
        ++counts[fmt::format("operation {} {} {}", kind, to_string(after.state), after.code)];
    }
    for (std::size_t i = 0; after.staged && i < after.staged->stages.size(); ++i) {
        const auto& stage = after.staged->stages[i];
        const auto subject =
            after.work.kind == OperationKind::scale ? to_string(after.staged->goal.role) : kind;
        if (stage.attempts > before.staged->stages[i].attempts) {
            ++counts[fmt::format("stage {} {}{}", subject, stage.name,
                                 stage.attempts > 1 ? " (repeated)" : "")];
        }
    }
}

}  // namespace

void CoordinatorModel::crash_point() {
    if (dies_in_ > 0 && --dies_in_ == 0) {
        throw Killed();
    }
}

void CoordinatorModel::restart() {
    std::vector<Operation> kept;
    kept.reserve(journal_.size());
    for (const auto& [number, text] : journal_) {
        kept.push_back(read_operation(text).value());
    }
    process_ = {.book = OperationBook(std::move(kept))};
}

void CoordinatorModel::restore_journal(const CoordinatorModel& backup) {
    stored_epoch_ = backup.stored_epoch_;
    excuse_handovers();
    journal_ = backup.journal_;
    excuse_handovers();
    for (auto& [number, text] : journal_) {
        if (auto operation = read_operation(text).value(); is_in_foreground(operation)) {
            coordinator::apply(operation, OperationEvent::cancel, cluster_.wall(), "restored");
            coordinator::apply(operation, OperationEvent::idle, cluster_.wall(), "restored");
            text = to_json(to_json_value(operation));
        }
    }
}

bool CoordinatorModel::has_work_to_finish() const {
    return std::ranges::any_of(journal_, [](const auto& entry) {
        const auto operation = read_operation(entry.second).value();
        return (is_in_foreground(operation) && operation.work.kind != OperationKind::apply) ||
               operation.moves.limited_topics || !operation.moves.limited_brokers.empty() ||
               (operation.staged && !operation.staged->goal.cordoned.empty());
    });
}

// As the state keeper does. Returns false if this coordinator was replaced.
bool CoordinatorModel::keep_state() {
    if (process_.checked_generation == 0 && setting_.plant != Plant::placement_ignored &&
        !check_not_replaced(current_view())) {
        ++counts_["coordinator fenced"];
        return false;
    }
    if (setting_.plant != Plant::nodes_not_compared && cluster_.adopt_newer_state(false)) {
        ++counts_["newer state adopted"];
    }
    const int generation = cluster_.files().generation;
    if (std::exchange(process_.checked_generation, generation) != generation &&
        setting_.plant != Plant::outdated_operation_continues) {
        for (const auto& known : book().all()) {
            if (!is_over(known.state) && is_based_on_older_state(known, cluster_.document())) {
                auto& operation = *process_.book.find_to_change(known.id);
                const auto before = operation;
                cancel_as_outdated(operation, cluster_.wall());
                keep_if_changed(before);
            }
        }
    }
    cluster_.publish_state();
    return true;
}

// As in OperationRunner, the cluster configuration is written before the journal.
void CoordinatorModel::keep(const Operation& operation, const Operation* stored) {
    crash_point();
    const auto& text = document_of_all(operation);
    if (!text.empty() && std::ranges::none_of(book().all(), [&](const Operation& other) {
            return other.number > operation.number && !other.work.document.revision.empty();
        })) {
        auto author = operation;
        if (stored != nullptr) {
            author.work.document = stored->work.document;
        }
        if (const auto next = document_to_store(
                author, cluster_.document(), document::read_accepted(text, "applied").value(),
                setting_.plant == Plant::outdated_operation_continues)) {
            cluster_.store_document(*next);
        }
        crash_point();
    }
    note_rebalance_end(operation);
    journal_[operation.number] = to_json(to_json_value(operation));
    crash_point();
}

void CoordinatorModel::keep_if_changed(const Operation& before) {
    const auto& after = *book().find(before.id);
    if (after == before) {
        return;
    }
    count_changes(before, after, counts_);
    if (cluster_.has_bad_settings && is_over(after.state) && !is_over(before.state)) {
        cluster_.check_settings(after);
    }
    for (auto i = before.history.size(); setting_.traces && i < after.history.size(); ++i) {
        fmt::print("        {}: {}\n", after.id, after.history[i].text);
    }
    keep(after, &before);
}

ClusterView CoordinatorModel::view_with_strays() const {
    auto view = current_view();
    if (setting_.plant != Plant::strays_unseen) {
        const auto revision = document::revision(cluster_.document());
        view.strays = find_stray_nodes({.document = cluster_.document(),
                                        .revision = revision,
                                        .view = view,
                                        .brokers = cluster_.broker_settings()},
                                       {}, cluster_.configurations());
    }
    return view;
}

RebalancePlan CoordinatorModel::plan_moves(const RebalanceOptions& options) const {
    return plan_rebalance(with_original_orders(view_with_strays(), book()), cluster_.disks(),
                          options);
}

Result<void> CoordinatorModel::begin(OperationRequest request) {
    TRY_VOID(check_may_act(request.work.kind, current_view()));
    if (request.work.kind == OperationKind::rebalance) {
        auto plan = plan_moves(request.rebalance);
        if (!plan.refused.empty()) {
            return refused_by(plan.refused);
        }
        if (plan.moves.empty()) {
            return nothing_to_do();
        }
        excuse_handovers();
        request.work.options.nodes = std::move(plan.nodes);
        request.moves.all =
            std::make_shared<const std::vector<PartitionMove>>(std::move(plan.moves));
    }
    request.by = request.by.empty() ? "alice" : request.by;
    const auto* const superseded = book().obstacle_to(request);
    const auto begun = process_.book.begin(request, current_view(), cluster_.wall());
    if (!begun) {
        return std::unexpected(begun.error().error);
    }
    if (superseded != nullptr && begun->fresh) {
        keep(*superseded);
    }
    keep(*begun->operation);
    return {};
}

Result<void> CoordinatorModel::apply(const std::string& text) {
    const auto& present = cluster_.document();
    const auto reading = document::read(text, "cluster.yaml", &present);
    if (!reading) {
        return fail(ErrorKind::invalid, document::to_lines(reading.error()), "INVALID_DOCUMENT");
    }
    const auto wanted = at_rest(present, reading->document);
    const auto view = view_with_strays();
    auto change = compare_documents(present, wanted, view);
    add_strays(change, wanted, view);
    if (cluster_.has_bad_settings) {
        judge_settings(change, wanted, view);
    }
    if (!change.refused.empty()) {
        return refused_by(change.refused);
    }
    if (change.nodes.empty()) {
        return nothing_to_do();
    }
    auto steps = plan_documents(present, wanted, view, book());
    if (steps.size() == 1) {
        steps.front().nodes = change.nodes;
    }
    OperationRequest request{.work = {.kind = OperationKind::apply}};
    take_settings(change, request);
    set_steps(request.work, present, std::move(steps));
    return begin(std::move(request));
}

Result<void> CoordinatorModel::roll_back() {
    const auto& all = book().all();
    const auto last = std::find_if(all.rbegin(), all.rend(), [](const Operation& operation) {
        return !operation.work.document.before.empty();
    });
    if (last == all.rend()) {
        return nothing_to_do();
    }
    cluster_.confirm(document::read_accepted(last->work.document.before, "before").value());
    return apply(last->work.document.before);
}

Result<void> CoordinatorModel::scale(Goal asked) {
    TRY(auto goal,
        scale_goal(std::move(asked), cluster_.document(), current_view(), cluster_.instances()));
    if (goal.role == Role::kafka && !goal.leaving.empty() && book().active() == nullptr) {
        if (const auto plan = plan_moves({.leave = goal.leaving}); !plan.refused.empty()) {
            return refused_by(plan.refused);
        }
    }
    if (goal.role == Role::kafka && cluster_.can_cordon()) {
        goal.cordoned = goal.leaving;
    }
    return begin({.work = {.kind = OperationKind::scale},
                  .staged = plan_stages(OperationKind::scale, std::move(goal))});
}

Result<void> CoordinatorModel::steer(const std::string& id, OperationEvent event) {
    std::vector<Operation> before;
    std::ranges::copy_if(book().all(), std::back_inserter(before),
                         [](const Operation& operation) { return !is_over(operation.state); });
    if (const auto steered = process_.book.steer(id, event, "alice", cluster_.wall()); !steered) {
        return std::unexpected(steered.error());
    }
    for (const auto& operation : before) {
        keep_if_changed(operation);
    }
    return {};
}

Result<OrderState> CoordinatorModel::send(const Order& order) {
    const auto* const throttle = std::get_if<BrokerThrottleOrder>(&order);
    if (setting_.plant == Plant::throttle_removal_lost && throttle != nullptr &&
        throttle->rate == 0) {
        return OrderState::done;
    }
    auto answer = cluster_.obey(order, process_.epoch);
    crash_point();
    return answer;
}

void CoordinatorModel::step_worker(Operation& operation) {
    const auto view = current_view();
    if (process_.epoch == 0) {
        stored_epoch_ = take_charge(process_.runtime.claims, view, stored_epoch_, view.now);
        process_.epoch = stored_epoch_;
    }
    const auto before = operation;
    const auto step =
        advance(operation, process_.runtime,
                {.view = view, .epoch = process_.epoch, .now = view.now, .wall = view.wall});
    keep_if_changed(before);
    for (const auto& order : step.orders) {
        note_answer(process_.runtime, order, send(order));
    }
    if (!step.written.empty()) {
        const auto disks = cluster_.disks();
        note_measures(process_.runtime.moving, operation.moves,
                      {.copying = disks, .written = disks, .taken = view.now});
    }
}

void CoordinatorModel::lift_throttles_left() {
    if (std::ranges::none_of(book().all(), [](const Operation& operation) {
            return operation.moves.limited_topics || !operation.moves.limited_brokers.empty();
        })) {
        return;
    }
    const auto view = current_view();
    for (const auto& [id, order] :
         limits_left(book().all(),
                     {.view = view, .epoch = process_.epoch, .now = view.now, .wall = view.wall})) {
        if (send(order)) {
            auto& operation = *process_.book.find_to_change(id);
            note_lifted(operation.moves, order);
            keep(operation);
        }
    }
}

void CoordinatorModel::lift_cordons() {
    for (const auto& known : book().all()) {
        if (setting_.plant == Plant::cordons_stay || !known.staged ||
            known.staged->goal.cordoned.empty()) {
            continue;
        }
        if (const auto action = cordons_to_lift(known, current_view())) {
            auto& operation = *process_.book.find_to_change(known.id);
            note_uncordoned(operation, change_cordons(*action));
            keep(operation);
        }
    }
}

void CoordinatorModel::step_staged(const std::string& id) {
    auto view = current_view();
    if (setting_.plant == Plant::late_replicas_unseen) {
        view.kafka.partitions = {};
    }
    const auto instances = cluster_.instances();
    auto& operation = *process_.book.find_to_change(id);
    const auto before = operation;
    auto action = reconcile(operation, process_.memories[id],
                            {.view = view,
                             .document = cluster_.document(),
                             .instances = instances,
                             .book = book(),
                             .now = view.now,
                             .wall = view.wall});
    keep_if_changed(before);
    if (action) {
        process_.due = DueAction{operation, *std::move(action)};
    }
}

void CoordinatorModel::run_due_action() {
    const auto due = std::exchange(process_.due, std::nullopt);
    if (!due) {
        return;
    }
    if (setting_.traces) {
        fmt::print("        {}: action {}\n", due->operation.id, due->action.name);
    }
    crash_point();
    auto report = act(due->operation, due->action);
    crash_point();
    note_outcome(process_.memories[due->operation.id], due->action, std::move(report),
                 cluster_.now());
}

void CoordinatorModel::step() {
    if (!keep_state()) {
        return;
    }
    run_due_action();
    cluster_.introduce_controllers();
    step_drains();
    restore_orders_left();
    auto* const worker = process_.book.worker();
    if (worker != nullptr && acts(worker->state)) {
        step_worker(*worker);
    } else {
        process_.runtime.rest();
        if (worker == nullptr) {
            lift_throttles_left();
            tend_settings();
        }
    }
    lift_cordons();
    std::vector<std::string> ids;
    for (const auto& operation : book().all()) {
        if (operation.staged && !is_over(operation.state)) {
            ids.push_back(operation.id);
        }
    }
    for (const auto& id : ids) {
        run_due_action();
        step_staged(id);
    }
    // Otherwise commands and faults come between the decision and its action.
    if (random_.chance(60)) {
        run_due_action();
    }
}

}  // namespace ballast::sim::operators
