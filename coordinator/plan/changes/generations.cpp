#include "coordinator/plan/changes/generations.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/base/text.hpp"
#include "coordinator/plan/changes/super_users.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

std::unexpected<Error> state_conflict(const char* summary, const document::Document& own,
                                      const NodeStates& nodes) {
    const int newest = newest_generation(nodes);
    std::map<std::string, std::vector<std::string>> by_differences;
    for (const auto& [name, node] : nodes) {
        if (node.state.generation == newest) {
            by_differences[join(document::differences(own, node.document), ", ")].push_back(name);
        }
    }
    std::string message = summary;
    for (const auto& [differences, names] : by_differences) {
        message += fmt::format("; on {}: {}", join(names, ", "),
                               differences.empty() ? "no difference" : differences);
    }
    return fail(ErrorKind::refused,
                message +
                    "; to continue with a node's configuration and members, run `ballast "
                    "coordinator adopt NODE`",
                kStateConflict);
}

// Nodes of an earlier release may lag behind, but not all of them, and never on an unknown
// revision.
bool is_explained(const OwnHistory& own, const std::set<std::string>& revisions) {
    const auto current = document::revision(own.document);
    const auto is_recent = [&](const std::string& revision) {
        return revision == current || own.incomplete.contains(revision);
    };
    return std::ranges::any_of(revisions, is_recent) &&
           std::ranges::all_of(revisions, [&](const std::string& revision) {
               return is_recent(revision) || own.earlier.contains(revision);
           });
}

}  // namespace

void add_node_state(NodeStates& states, const std::string& node, Result<DesiredState> state) {
    if (!state) {
        return;
    }
    if (auto read = document::read_accepted(state->configuration, node)) {
        states.insert_or_assign(node, NodeState{*std::move(state), *std::move(read)});
    }
}

int newest_generation(const NodeStates& states) {
    int newest = 0;
    for (const auto& [name, node] : states) {
        newest = std::max(newest, node.state.generation);
    }
    return newest;
}

OwnHistory own_history(document::Document current, const std::vector<Revision>& revisions) {
    OwnHistory own{.document = std::move(current), .generation = revisions.back().number};
    for (const auto& revision : revisions) {
        own.earlier.insert(revision.id);
    }
    return own;
}

Result<const NodeState*> find_newer_state(const OwnHistory& own, const NodeStates& nodes) {
    const int newest = newest_generation(nodes);
    if (nodes.empty() || (newest > 0 && newest < own.generation)) {
        return nullptr;
    }
    const NodeState* found = nullptr;
    std::set<std::string> revisions;
    for (const auto& [name, node] : nodes) {
        if (node.state.generation == newest) {
            revisions.insert(document::revision(node.document));
            found = &node;
        }
    }
    if (newest == 0) {
        if (is_explained(own, revisions)) {
            return nullptr;
        }
        return state_conflict(
            "the nodes have another cluster configuration than the coordinator, and no generation "
            "that shows which is newer",
            own.document, nodes);
    }
    if (newest == own.generation) {
        revisions.insert(document::revision(own.document));
        found = nullptr;
    }
    if (revisions.size() > 1) {
        return state_conflict(
            "the newest generation of the cluster configuration exists in different versions",
            own.document, nodes);
    }
    return found;
}

DocumentChange change_on_nodes(const NodeStates& nodes, const document::Document& wanted) {
    const int newest = newest_generation(nodes);
    DocumentChange all;
    std::set<std::string> listed;
    for (const auto& [name, node] : nodes) {
        if (node.state.generation != newest) {
            continue;
        }
        auto change = compare_documents(node.document, wanted, {});
        // The histories disagree, so a super user whom this node lacks may have been removed.
        judge_super_users(change, node.document, wanted, {});
        for (auto& difference : change.differences) {
            if (listed.insert(difference.what).second) {
                all.differences.push_back(std::move(difference));
            }
        }
    }
    return all;
}

CoordinatorPlacement find_successor(const ClusterView& view) {
    const auto* newest = &view.own.successor;
    for (const auto& node : view.nodes) {
        newest = node.placement.number > newest->number ? &node.placement : newest;
    }
    return newest->number > view.own.placement ? *newest : CoordinatorPlacement{};
}

Result<void> check_not_replaced(const ClusterView& view) {
    const auto successor = find_successor(view);
    return successor.number == 0 ? Result<void>() : std::unexpected(replaced_by(successor.address));
}

Result<void> check_state_current(const ClusterView& view) {
    TRY_VOID(check_not_replaced(view));
    const auto& own = view.own;
    if (own.doubt) {
        return std::unexpected(*own.doubt);
    }
    for (const auto& node : view.nodes) {
        if (own.generation > 0 &&
            (node.generation > own.generation ||
             (node.generation == own.generation && node.desired_revision != own.revision))) {
            return fail(
                ErrorKind::refused,
                node.name + " has a newer desired state, which the coordinator has not read yet",
                "NOT_KNOWN");
        }
    }
    return {};
}

std::vector<Finding> coordinator_findings(const ClusterView& view) {
    constexpr const char* kRemoveOld =
        "run `ballast node uninstall --coordinator` on the host of the replaced coordinator";
    if (const auto placed = check_not_replaced(view); !placed) {
        return {{.code = kCoordinatorReplaced,
                 .severity = Severity::warning,
                 .message = placed.error().message,
                 .next_step = kRemoveOld}};
    }
    std::vector<Finding> findings;
    if (view.nodes.empty() && view.own.generation > 0) {
        findings.push_back(
            {.code = "WAITING_FOR_HOSTS",
             .severity = Severity::warning,
             .message = "the cluster has no nodes yet, because too few hosts have joined",
             .next_step = "run `ballast hosts` to see how many are missing"});
    }
    if (view.own.doubt && view.own.doubt->code == kStateConflict) {
        findings.push_back({.code = kStateConflict,
                            .severity = Severity::warning,
                            .message = view.own.doubt->message,
                            .next_step = "resolve this first; until then, the configuration and "
                                         "the members cannot change"});
    }
    const auto witness = std::ranges::find_if(view.nodes, [&](const NodeView& node) {
        return is_fresh(view, node.heard) && !node.fenced_coordinator.empty();
    });
    if (witness != view.nodes.end()) {
        findings.push_back(
            {.code = "OLD_COORDINATOR_RUNNING",
             .severity = Severity::info,
             .message = fmt::format(
                 "a replaced coordinator is running on {}; it is fenced and can change nothing",
                 witness->fenced_coordinator),
             .next_step = kRemoveOld});
    }
    return findings;
}

}  // namespace ballast::coordinator
