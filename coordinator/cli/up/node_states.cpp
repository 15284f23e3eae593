// `up` compares the coordinator's desired state with that on the nodes' volumes.
#include <fmt/format.h>
#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "coordinator/cli/up/cluster_start.hpp"
#include "coordinator/host/restore/stored_journal.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::cli {

Result<void> ClusterStart::compare_with_nodes() {
    newer_.reset();
    conflict_.reset();
    overruled_.clear();
    auto nodes = coordinator::read_node_states(place_.folder);
    TRY(const auto revisions, read_revisions(place_.folder));
    auto own = coordinator::own_history(present_.value_or(wanted_), revisions);
    const int newest = newest_generation(nodes);
    if (newest == 0) {
        own.incomplete = incomplete_revisions_in(current_journal(place_.folder).value_or(""));
    }
    const auto newer = find_newer_state(own, nodes);
    if (newer && *newer != nullptr) {
        newer_ = **newer;
        present_ = (*newer)->document;
        return {};
    }
    if (!newer) {
        conflict_ = newer.error();
    }
    const bool was_edited =
        newest > 0 && newest < own.generation && revisions.back().note.by.empty();
    if (conflict_ || was_edited) {
        overruled_ = std::move(nodes);
    }
    return {};
}

void ClusterStart::plan_with_node_states() {
    if (newer_) {
        plan_.notes.push_back(
            fmt::format("the nodes have revision {} of the cluster configuration, which is newer "
                        "than the coordinator's, so it is adopted",
                        newer_->state.generation));
    }
    for (const auto& [name, node] : overruled_) {
        if (starts() > 0 && plan_of(name) == nullptr) {
            plan_.blockers.push_back(
                fmt::format("{0} has data on this host, but is not in the coordinator's cluster "
                            "configuration: run `ballast coordinator adopt {0}` first",
                            name));
        }
    }
}

// Makes sure that the coordinator's revision is at least as new as that of every node.
Result<void> ClusterStart::overtake_nodes() {
    if (newer_) {
        return coordinator::adopt_state(place_.folder, *newer_, clock_.wall());
    }
    if (!conflict_) {
        return {};
    }
    TRY(const auto revisions, read_revisions(place_.folder));
    return change_document_to(place_.folder, wanted_,
                              std::max(revisions.back().number, newest_generation(overruled_)) + 1,
                              {.at = to_rfc3339(clock_.wall()),
                               .by = "up",
                               .reason = "confirmed in place of the nodes' configuration"});
}

Result<void> ClusterStart::store_state_on_nodes() {
    TRY(const auto revisions, read_revisions(place_.folder));
    const DesiredState state{.generation = revisions.back().number,
                             .configuration = document::to_yaml(wanted_)};
    for (const auto& node : nodes_) {
        if (starts_node(node)) {
            // A full disk must not keep the node down. The coordinator sends the state again.
            (void)store_desired_state(place_.folder.node(node.name), state);
        }
    }
    return {};
}

}  // namespace ballast::cli
