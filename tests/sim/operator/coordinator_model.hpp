// The coordinator around the product's decisions. It does what OperationRunner, the reconciler, its
// actions and the API routes do, and it can be killed before and after each write and action.
#pragma once

#include <cstdint>
#include <exception>
#include <map>
#include <optional>
#include <string>

#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/drains/drain_copies.hpp"
#include "coordinator/operations/drains/draining.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/reconcile/stage.hpp"
#include "coordinator/upkeep/healing.hpp"
#include "tests/sim/operator/cluster_model.hpp"
#include "tests/sim/operator/history.hpp"

namespace ballast::sim::operators {

class CoordinatorModel {
  public:
    struct Killed : std::exception {};

    CoordinatorModel(ClusterModel& cluster, const Setting& setting, Counts& counts)
        : cluster_(cluster), setting_(setting), counts_(counts), random_(setting.seed) {}

    // Any later call may throw Killed, at that number of crash points from now. 0 means never.
    void kill_after(int points) { dies_in_ = points; }
    // Until then, starting, stopping and removing nodes fails, except during a cancel.
    void fail_platform_until(SteadyTime time) { platform_fails_until_ = time; }
    // Reloads the journal and forgets everything else.
    void restart();
    // Takes the journal of a copy, as `ballast restore` does.
    void restore_journal(const CoordinatorModel& backup);
    void step();

    // Errors: the refusals of the API.
    Result<void> apply(const std::string& text);
    Result<void> apply_setting(std::uint64_t choice);
    Result<void> apply_last_good();
    Result<void> roll_back();
    Result<void> switch_tls(std::uint64_t choice);  // in listener_model.cpp
    Result<void> recover_quorum();
    // As `ballast node replace` does for the controllers that are not voters.
    Result<void> restore_votes();
    Result<void> scale(coordinator::Goal asked);
    Result<void> begin(coordinator::OperationRequest request);
    Result<void> steer(const std::string& id, coordinator::OperationEvent event);

    // These are in maintenance_model.cpp. The first two return the state that the API reports.
    std::string start_maintenance(int host);
    std::string end_maintenance(int host);
    std::vector<coordinator::Finding> heal();

    const coordinator::OperationBook& book() const { return process_.book; }
    // Whether the journal has work that applying the configuration again would not make up for.
    bool has_work_to_finish() const;

  private:
    struct DueAction {
        coordinator::Operation operation;
        coordinator::Action action;
    };
    struct Process {
        coordinator::OperationBook book;
        coordinator::RuntimeState runtime = {};
        std::map<std::string, coordinator::StageMemory> memories = {};
        std::uint64_t epoch = 0;
        int checked_generation = 0;
        std::optional<DueAction> due = {};  // decided and journaled, but not yet run
        coordinator::DrainCopies copies = {};
        coordinator::DrainWatch drains = {};
        std::map<std::string, coordinator::ReorderWatch> reorders = {};
        coordinator::HealingWatch healing = {};
        std::map<std::string, coordinator::NodeView> last_reports = {};
    };

    ClusterModel& cluster_;
    const Setting& setting_;
    Counts& counts_;
    Random random_;
    std::map<std::uint64_t, std::string> journal_;
    std::uint64_t stored_epoch_ = 0;
    Process process_{.book = coordinator::OperationBook()};
    int dies_in_ = 0;
    std::map<std::string, std::string> good_settings_;
    SteadyTime platform_fails_until_{};

    void crash_point();
    bool keep_state();
    // `stored` is the operation before its latest step, which the cluster configuration matches.
    void keep(const coordinator::Operation& operation,
              const coordinator::Operation* stored = nullptr);
    void keep_if_changed(const coordinator::Operation& before);
    coordinator::ClusterView view_with_strays() const;
    coordinator::RebalancePlan plan_moves(const coordinator::RebalanceOptions& options) const;

    Result<coordinator::OrderState> send(const coordinator::Order& order);
    void step_worker(coordinator::Operation& operation);
    void lift_throttles_left();
    void lift_cordons();
    void step_staged(const std::string& id);
    void run_due_action();

    // These are in settings_model.cpp.
    void judge_settings(coordinator::DocumentChange& change, const document::Document& wanted,
                        const coordinator::ClusterView& view) const;
    void tend_settings();
    void remember_good_settings();

    // These are in drain_model.cpp.
    coordinator::ClusterView current_view() const;
    void step_drains();
    void restore_orders_left();
    void excuse_handovers();
    void note_rebalance_end(const coordinator::Operation& operation);

    // This is in recovery_model.cpp.
    Result<coordinator::ActionReport> act_on_recovery(const coordinator::Goal& goal,
                                                      std::string_view action);

    Result<coordinator::ActionReport> act_on_maintenance(const coordinator::Goal& goal,
                                                         const coordinator::Action& action);

    // These are in action_model.cpp.
    Result<coordinator::ActionReport> act(const coordinator::Operation& operation,
                                          const coordinator::Action& action);
    Result<coordinator::ActionReport> act_on_nodes(const coordinator::Operation& operation,
                                                   const coordinator::Action& action);
    coordinator::ActionReport change_cordons(const coordinator::Action& action);
    Result<coordinator::ActionReport> step_ensemble(int servers);
    coordinator::ActionReport rotate(std::string_view action);
};

}  // namespace ballast::sim::operators
