#include "coordinator/reconcile/reconciler.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/advice.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/reconcile/cordons.hpp"
#include "coordinator/reconcile/gate/file_gate.hpp"
#include "coordinator/reconcile/gate/rebalance_gate.hpp"
#include "coordinator/reconcile/gate/round_planner.hpp"
#include "coordinator/reconcile/gate/staged_gate.hpp"
#include "coordinator/reconcile/log_dir_stages.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/reconcile.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

class Reconciler {
  public:
    Reconciler(GateParts& parts, std::function<net::awaitable<void>()> refresh_notices)
        : parts_(parts), refresh_notices_(std::move(refresh_notices)) {}

    // True if an operation has advanced, so that its next step is due soon.
    net::awaitable<bool> step_all() {
        co_await finish_files(parts_);
        co_await lift_cordons();
        co_await rounds_.look();
        std::vector<std::string> ids;
        for (const auto& operation : book().all()) {
            if (operation.staged && !is_over(operation.state)) {
                ids.push_back(operation.id);
            }
        }
        std::erase_if(memories_,
                      [&](const auto& entry) { return std::ranges::count(ids, entry.first) == 0; });
        bool advanced = false;
        for (const auto& id : ids) {
            advanced = co_await step(id) || advanced;
        }
        co_return advanced;
    }

  private:
    struct PlatformState {
        document::Document document;
        Instances instances;
    };

    GateParts& parts_;
    std::function<net::awaitable<void>()> refresh_notices_;
    std::map<std::string, StageMemory> memories_;
    SteadyTime next_uncordon_;
    RoundPlanner rounds_{parts_};

    const OperationBook& book() const { return parts_.operations.book(); }

    net::awaitable<Result<PlatformState>> observe() {
        Result<Instances> instances;
        CO_TRY_VOID(co_await parts_.administer([&](const AdminCluster& /*cluster*/) {
            instances = parts_.nodes->observe();
            return std::string();
        }));
        CO_TRY(auto observed, std::move(instances));
        CO_TRY(auto document, co_await document_for_stages(parts_));
        co_return PlatformState{std::move(document), std::move(observed)};
    }

    net::awaitable<bool> step(std::string id) {
        // A stage may stop a node, and the metadata of a cluster at rest is too old for that.
        if (parts_.view()->is_at_rest) {
            co_await parts_.catch_up();
        }
        const auto state = co_await observe();
        auto& memory = memories_[id];
        std::optional<Action> action;
        Operation decided;
        const auto changed = co_await parts_.operations.change(id, [&](Operation& operation) {
            if (!check_may_act(operation.work.kind, *parts_.view())) {
                memory = {};
                return;
            }
            if (!state) {
                note_unobservable(operation, memory, state.error(), book(), parts_.clock.steady(),
                                  parts_.clock.wall());
                return;
            }
            action = reconcile(operation, memory,
                               {.view = *parts_.view(),
                                .document = state->document,
                                .instances = state->instances,
                                .book = book(),
                                .now = parts_.clock.steady(),
                                .wall = parts_.clock.wall()});
            decided = operation;
        });
        if (!changed || !action) {
            co_return changed.value_or(false);
        }
        auto report = co_await act(decided, *action);
        if (report && !report->notes.empty()) {
            (void)co_await parts_.operations.change(id, [&](Operation& operation) {
                for (const auto& note : report->notes) {
                    operation.tell(parts_.clock.wall(), note);
                }
            });
        }
        const bool succeeded = report.has_value();
        note_outcome(memory, *action, std::move(report), parts_.clock.steady());
        co_return succeeded;
    }

    net::awaitable<void> lift_cordons() {
        constexpr std::chrono::seconds kAfterFailure{5};
        const auto view = parts_.view();
        if (!view || parts_.clock.steady() < next_uncordon_) {
            co_return;
        }
        for (const auto& operation : book().all()) {
            auto action = cordons_to_lift(operation, *view);
            if (!action) {
                continue;
            }
            // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): The book may change.
            const auto decided = operation;
            const auto report = co_await act(decided, *action);
            if (!report || !co_await parts_.operations.change(decided.id, [&](Operation& stored) {
                    note_uncordoned(stored, *report);
                })) {
                next_uncordon_ = parts_.clock.steady() + kAfterFailure;
            }
            co_return;
        }
    }

    net::awaitable<Result<ActionReport>> act(const Operation& operation, const Action& action) {
        if (action.child) {
            const auto begun = co_await begin_operation(parts_, *action.child, Asker::cluster);
            if (begun) {
                co_return Result<ActionReport>();
            }
            const auto error = to_error(begun.error());  // The journal stores only its message.
            co_return fail(error.kind, message_with_flags(error), error.code);
        }
        if (action.name == kPauseChild || action.name == kCancelChild) {
            const auto event =
                action.name == kPauseChild ? OperationEvent::pause : OperationEvent::cancel;
            CO_TRY_VOID(co_await parts_.operations.steer(operation.id, event, operation.by));
            co_return ActionReport{};
        }
        if (action.name == kEndDrain) {
            if (const auto* const drain = book().find(action.nodes.front());
                drain != nullptr && keeps_drained(*drain)) {
                CO_TRY_VOID(co_await parts_.operations.steer(drain->id, event_that_ends(*drain),
                                                             operation.by));
            }
            co_return ActionReport{};
        }
        if (action.name == kFindHeldReplicas) {
            co_return co_await find_held_replicas(action.nodes);
        }
        if (action.name == kFindPartitionsInLogDir) {
            const auto plan =
                co_await plan_rebalance_now(parts_, moves_out_of_log_dir(operation.staged->goal));
            co_return ActionReport{
                .pending = plan.refused.empty() ? "" : plan.refused.front().message,
                .items = plan.held.names};
        }
        if (action.name == kFindReturnedBrokers) {
            co_await parts_.catch_up();
            co_return ActionReport{.items = returned_brokers(*parts_.view())};
        }
        if (action.name == kFindOutdatedDefaults) {
            co_return co_await find_outdated_defaults();
        }
        Result<ActionReport> report;
        CO_TRY_VOID(co_await with_action_context(parts_, [&](const ActionContext& context) {
            report = run_action(context, operation, action);
        }));
        co_return report;
    }

    // By Kafka's metadata and by the brokers' disks.
    net::awaitable<ActionReport> find_held_replicas(std::vector<std::string> brokers) {
        const auto plan = co_await plan_rebalance_now(parts_, {.leave = std::move(brokers)});
        if (plan.held.count > 0) {
            co_return ActionReport{.pending = "the brokers still hold " + words(plan.held)};
        }
        co_return ActionReport{.pending = plan.refused.empty() ? "" : plan.refused.front().message};
    }

    net::awaitable<Result<ActionReport>> find_outdated_defaults() {
        co_await parts_.catch_up();
        co_await refresh_notices_();
        CO_TRY(const auto document, co_await parts_.document());
        const auto view = parts_.view();
        if (!view->kafka.taken) {
            co_return ActionReport{.pending = "Kafka's metadata has not been read yet"};
        }
        ActionReport report;
        if (std::ranges::count(view->notices, "DEFAULTS_OUTDATED", &Notice::code) == 0) {
            co_return report;
        }
        const auto revision = document::revision(document);
        for (const auto& node : view->nodes) {
            if (runs_kafka(node.role) && node.heard && node.config_revision != revision) {
                report.items.push_back(node.name);
            }
        }
        co_return report;
    }
};

}  // namespace

net::awaitable<void> run_reconciler(GateParts& parts,
                                    std::function<net::awaitable<void>()> refresh_notices) {
    using namespace std::chrono_literals;
    Reconciler reconciler(parts, std::move(refresh_notices));
    for (;;) {
        const bool advanced = co_await reconciler.step_all();
        co_await parts.operations.await_news(advanced ? 10ms : 250ms);
    }
}

}  // namespace ballast::coordinator
