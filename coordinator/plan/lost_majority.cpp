#include "coordinator/plan/lost_majority.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

bool has_controller_role(const NodeView& node) {
    if (node.role != Role::kafka) {
        return node.role == Role::controller;
    }
    return node.controllers && !node.controllers->empty() &&
           std::ranges::count(split(*node.controllers, ','), node.address) > 0;
}

bool should_vote(const ClusterView& view, const NodeView& node) {
    return has_controller_role(node) &&
           (node.role != Role::kafka ||
            (view.zookeeper.empty() && nodes_of(view, Role::controller).empty()));
}

std::vector<Finding> find_lost_majority(const ClusterView& view) {
    const auto has_copy = [](const NodeView& node) {
        return node.born == true && node.metadata_log_empty == false;
    };
    if (!view.zookeeper.empty() || has_fresh_quorum(view) || leading_controller(view) != nullptr ||
        std::ranges::none_of(view.nodes, has_copy)) {
        return {};
    }
    const auto& known = view.kafka.quorum.voters;
    auto voters = known.size();
    std::vector<std::string> empty;
    for (const auto& node : view.nodes) {
        const auto* const voter = find_voter(view, node.id);
        if (known.empty() ? !has_controller_role(node) : voter == nullptr) {
            continue;
        }
        if (known.empty() && node.controllers) {
            voters = std::max(voters, split(*node.controllers, ',').size());
        }
        if (is_fresh(view, node.heard) &&
            (node.metadata_log_empty == true || (voter != nullptr && voter->has_left))) {
            empty.push_back(node.name);
        }
    }
    if (empty.empty() || 2 * empty.size() < voters) {
        return {};
    }
    return {{.code = "CONTROLLER_DISKS_LOST",
             .severity = Severity::critical,
             .message = fmt::format(
                 "the metadata log is gone on {}, so the controllers cannot form a majority",
                 join(empty, ", ")),
             .next_step = "mount or restore the original disks; only if they are permanently lost, "
                          "run `ballast quorum recover --dry-run`",
             .blocks_restart = true,
             .nodes = empty}};
}

}  // namespace ballast::coordinator
