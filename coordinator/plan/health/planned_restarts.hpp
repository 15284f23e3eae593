// What an operation restarts just now: expected, and told as such. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

struct PlannedRestarts {
    std::string operation;                                  // "roll-3"
    std::string_view does = "restarts";                     // what each node does
    std::size_t total = 0;                                  // nodes that have their turn in all
    std::map<std::string, std::size_t, std::less<>> nodes;  // in hand, each with its place: 4 of 6
    std::optional<Finding> trouble = {};  // the operation is halted or makes no progress
    bool ends_jvms = false;               // Other stops are refused meanwhile.

    bool contains(const NodeView& node) const { return nodes.contains(node.name); }
};

// "kafka-2 restarts as planned, 4 of 6", one for each node in hand; then the operation's trouble.
std::vector<Finding> tell_planned(const ClusterView& view, const PlannedRestarts& planned);

// What is missing while nodes restart as planned is nobody's task.
void excuse_planned(const PlannedRestarts& planned, std::vector<Finding>& findings);

}  // namespace ballast::coordinator
