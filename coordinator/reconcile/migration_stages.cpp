// A migration between ZooKeeper and KRaft, including the nodes that it adds and removes.
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

Decision run_migration_phases(const StageInput& input) {
    OperationRequest request;
    request.work.kind = OperationKind::migrate;
    request.work.options.policy = input.goal.policy;
    request.goal = parse_migration_goal(input.goal.step).value_or(MigrationGoal::kraft);
    request.progress_deadline = input.operation.progress_deadline;
    const bool finalizes = request.goal == MigrationGoal::finalize;
    auto decision = run_child(input, std::move(request));
    // The next stage stops ZooKeeper.
    const auto& present = input.seen.document;
    if (decision.is_done() && finalizes && has_zookeeper(present) &&
        present.controllers.migration != document::kFinalized.name) {
        return Decision::wait("STAGE_RUNS", "the migration is not recorded as finalized");
    }
    return decision;
}

}  // namespace

std::vector<Stage> migration_stages(const Goal& goal) {
    std::vector<Stage> stages;
    if (!goal.joining.empty()) {
        stages.push_back({"add", "start the KRaft controllers", add_joining_nodes, true});
    }
    // Brokers that an earlier version of Ballast had migrated have forgotten the servers.
    if (parse_migration_goal(goal.step) == MigrationGoal::revert) {
        stages.push_back({"announce", "tell the agents the ZooKeeper servers", announce_ensemble});
    }
    stages.push_back({"migrate", "restart the nodes for each phase", run_migration_phases});
    if (!goal.leaving.empty()) {
        stages.push_back(
            {kStopStage, "stop the nodes that are no longer needed", stop_leaving_nodes, true});
        stages.push_back({"remove", "remove the nodes", remove_leaving_nodes, true});
    }
    return stages;
}

}  // namespace ballast::coordinator
