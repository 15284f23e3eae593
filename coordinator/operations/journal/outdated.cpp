#include "coordinator/operations/journal/outdated.hpp"

#include <algorithm>
#include "common/cluster/version_floor.hpp"
#include "common/document/members.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

Result<void> check_may_act(OperationKind kind, const ClusterView& view) {
    if (view.agentless) {
        if (!row_of(kind).needs_no_agents) {
            return needs_agents();
        }
        if (!view.agentless->allows_changes) {
            return attached_read_only();
        }
        // A roll finishes the restarts in progress, and its plan refuses the next ones.
        const auto& missing = view.agentless->missing_acl;
        return missing.empty() || kind == OperationKind::roll
                   ? Result<void>()
                   : fail(ErrorKind::refused, missing, "ACL_MISSING");
    }
    if (view.nodes.empty() && view.own.generation > 0) {
        return fail(
            ErrorKind::refused,
            "the cluster has no nodes yet; `ballast hosts` shows how many hosts must still join",
            "WAITING_FOR_HOSTS");
    }
    return row_of(kind).changes_desired_state ? check_state_current(view)
                                              : check_not_replaced(view);
}

Result<void> check_agent_version(const NodeView& node, const ClusterView& view) {
    // A node that is down starts again with the installed agent.
    return check_version_floor("the agent of " + node.name,
                               is_fresh(view, node.heard) ? node.agent_version : "",
                               view.own.deployment);
}

Result<void> check_agent_versions(OperationKind kind, const ClusterView& view) {
    for (const auto& node : view.nodes) {
        TRY_VOID(row_of(kind).allows_old_agents ? Result<void>() : check_agent_version(node, view));
    }
    return {};
}

bool is_based_on_older_state(const Operation& operation, const document::Document& current) {
    if (operation.work.kind == OperationKind::scale && operation.staged) {
        const auto& goal = operation.staged->goal;
        const int count = replicas_of(current, goal.role);
        return count != goal.replicas && count != goal.replicas_before;
    }
    const auto& change = operation.work.document;
    const auto is_current = [&](const std::string& text) {
        const auto read = document::read_accepted(text, "");
        return !text.empty() && read &&
               document::changes(with_members_of(current, *read), current).empty();
    };
    return !change.revision.empty() &&
           !is_current(change.reached.empty() ? change.before : change.reached) &&
           !is_current(change.text) &&
           !(change.reached == change.text && is_current(change.before));
}

std::optional<document::Document> document_to_store(const Operation& operation,
                                                    const document::Document& current,
                                                    document::Document reached,
                                                    bool chart_decides) {
    if (!chart_decides && is_based_on_older_state(operation, current)) {
        return std::nullopt;
    }
    auto next = with_members_of(current, std::move(reached));
    if (operation.state != OperationState::done && revision(current) == revision(next)) {
        return std::nullopt;
    }
    return next;
}

void cancel_as_outdated(Operation& operation, WallTime now) {
    if (is_over(operation.state) ||
        (operation.staged && operation.state == OperationState::cancelling)) {
        return;
    }
    operation.state = OperationState::running;
    operation.work.document.reached.clear();
    // One with stages first starts the nodes that it has stopped.
    apply(operation, operation.staged ? OperationEvent::cancel : OperationEvent::failed, now,
          "the cluster configuration has changed since this operation was requested, and "
          "continuing would undo that; request it again if you still want it");
    operation.code = "CHANGED_MEANWHILE";
}

std::set<std::string> incomplete_revisions(const OperationBook& book) {
    std::set<std::string> revisions;
    for (const auto& operation : book.all()) {
        if (operation.state != OperationState::done) {
            revisions.insert(operation.work.document.revision);
        }
    }
    return revisions;
}

}  // namespace ballast::coordinator
