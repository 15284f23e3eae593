#include "coordinator/reconcile/gate/round_planner.hpp"

#include <utility>

#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/operations/moves/move_rounds.hpp"
#include "coordinator/reconcile/gate/rebalance_gate.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<void> RoundPlanner::look() {
    // A refusal may pass by itself, for example while a broker restarts.
    constexpr std::chrono::minutes kPatience{5};
    constexpr std::chrono::seconds kBetweenTries{5};
    const auto* const worker = parts_.operations.book().worker();
    if (worker == nullptr || !awaits_next_round(*worker) || !parts_.view() ||
        !check_may_act(worker->work.kind, *parts_.view())) {
        awaited_since_.reset();
        co_return;
    }
    const auto now = parts_.clock.steady();
    const auto since = awaited_since_.value_or(now);
    awaited_since_ = since;
    if (now < next_try_) {
        co_return;
    }
    const bool is_patient = now - since < kPatience;
    const auto id = worker->id;
    const auto request = worker->moves.request;
    RebalancePlan plan;
    if (request) {
        // Older metadata would show moves of the last round as not yet made.
        co_await parts_.catch_up();
        if (is_patient && parts_.view()->kafka.taken < since) {
            co_return;
        }
        plan = co_await plan_rebalance_now(parts_, *request);
        if (is_patient && !plan.refused.empty()) {
            next_try_ = parts_.clock.steady() + kBetweenTries;
            co_return;
        }
    }
    Operation continued;
    const auto changed = co_await parts_.operations.change(id, [&](Operation& operation) {
        if (!awaits_next_round(operation)) {
            return;
        }
        if (request) {
            begin_next_round(operation, std::move(plan), parts_.clock.wall());
            continued = operation;
        } else {
            halt_before_round(operation,
                              "the coordinator has restarted, and keeps no copy of the plan file. "
                              "Run `ballast operations cancel " +
                                  id + "`, which moves nothing back, and repeat the rebalance",
                              parts_.clock.wall());
        }
    });
    awaited_since_.reset();
    if (changed) {
        co_await record_replication_factors(parts_, continued);
    } else {
        next_try_ = parts_.clock.steady() + kBetweenTries;
    }
}

}  // namespace ballast::coordinator
