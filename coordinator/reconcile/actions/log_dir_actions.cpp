// The request and the action of an operation that empties a log directory.
#include "common/base/json.hpp"
#include "coordinator/admin/topics/remaining_metadata.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/log_dir_stages.hpp"

namespace ballast::coordinator {
namespace {

Result<ActionReport> find_metadata_log(const ActionContext& context, const Operation& operation,
                                       const Action& /*action*/) {
    TRY(const auto remaining,
        describe_remaining_metadata(operation.staged->goal.log_dir, context.cluster));
    return remaining.empty() ? ActionReport{} : ActionReport{.items = {remaining}};
}

}  // namespace

std::vector<ActionRow> log_dir_actions() {
    return {{kFindMetadataLog, find_metadata_log}};
}

Result<Prepared> prepare(const ActionContext& /*context*/, const api::EmptyLogDirRequest& request) {
    Goal goal;
    goal.log_dir = request.log_dir;
    if (goal.log_dir.empty()) {
        return fail(ErrorKind::invalid, "/log_dir: must name a log directory");
    }
    goal.exclude = *request.exclude;
    TRY(goal.throttle, read_move_limit(*request.throttle));
    return Prepared{.goal = std::move(goal)};
}

}  // namespace ballast::coordinator
