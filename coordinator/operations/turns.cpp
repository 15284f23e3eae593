#include "coordinator/operations/turns.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

namespace ballast::coordinator {

void take_in_hand(const Turns& turns, const Batch& batch, Operation& operation, NodesInHand& nodes,
                  const Situation& now) {
    std::vector<std::string> names;
    for (auto& node : operation.nodes) {
        if (std::ranges::find(batch.nodes, node.name) == batch.nodes.end()) {
            continue;
        }
        const auto& seen = *find_node(now.view, node.name);
        if (turns.ends_jvm && seen.incarnation.empty() &&
            !(turns.starts_failing_nodes && awaits_start(now.view, seen))) {
            leave_out(operation, node, now.wall,
                      fmt::format("its JVM is not running ({})", seen.state));
            continue;
        }
        node.turn = Turn::in_hand;
        // With the epoch: after a lost journal operations are numbered from 1 again.
        const int step = operation.work.document.step;
        node.command_id =
            fmt::format("{}{}-{}-{}.{}", operation.id, step == 1 ? "" : fmt::format(".{}", step),
                        node.name, ++node.tries, now.epoch);
        node.incarnation = seen.incarnation;
        node.began = now.wall;
        nodes[node.name] = {.moved = now.now};
        names.push_back(node.name);
    }
    if (!names.empty()) {
        operation.tell(now.wall,
                       fmt::format("{} {}: {}", fmt::join(names, ", "),
                                   names.size() == 1 ? turns.one : turns.many, batch.why));
    }
}

}  // namespace ballast::coordinator
