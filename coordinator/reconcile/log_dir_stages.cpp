#include "coordinator/reconcile/log_dir_stages.hpp"

#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kMoveStage = "move";

Decision move_out_of_log_dir(const StageInput& input) {
    return run_child(input, {.work = {.kind = OperationKind::rebalance},
                             .rebalance = moves_out_of_log_dir(input.goal),
                             .moves = {.limit = input.goal.throttle}});
}

// Kafka puts new partitions there meanwhile, because it has the fewest.
Decision check_log_dir_is_empty(const StageInput& input) {
    auto found = perform(input, {.name = kFindPartitionsInLogDir}, "looking for partitions");
    if (!found.is_done()) {
        return found;
    }
    if (!found.items.empty()) {
        return Decision::repeat(
            kMoveStage, input.goal.log_dir + " is not empty: it has " + found.items.front());
    }
    found = perform(input, {.name = kFindMetadataLog}, "looking for the metadata log");
    return found.items.empty()
               ? found
               : Decision::fail(kMetadataLogRemains,
                                "all partitions have moved, but " + found.items.front());
}

}  // namespace

RebalanceOptions moves_out_of_log_dir(const Goal& goal) {
    RebalanceOptions options;
    options.disks = true;
    options.empty = goal.log_dir;
    options.exclude = goal.exclude;
    return options;
}

std::vector<Stage> log_dir_stages(const Goal& /*goal*/) {
    return {{kMoveStage, "move the replicas to the other log directories", move_out_of_log_dir},
            {"check", "check that the log directory is empty", check_log_dir_is_empty}};
}

Decision cancel_emptying(const StageInput& /*input*/) {
    return Decision::done();
}

}  // namespace ballast::coordinator
