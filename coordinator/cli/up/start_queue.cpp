#include "coordinator/cli/up/start_queue.hpp"

#include <algorithm>

namespace ballast::cli {
namespace {

// A broker that recovers its logs or is blocked can take any time, or wait for a queued one.
bool takes_start_place(const NodeWatch& node, SteadyTime now) {
    constexpr std::chrono::minutes kLongest{2};
    const auto state = node.report ? node.report->state : node_state::kStarting;
    return node.started_now && !node.is_zookeeper && !node.is_controller && !is_stuck(node) &&
           now - node.launched < kLongest && state != node_state::kRecovering &&
           state != node_state::kServing && state != node_state::kFrozen &&
           state != node_state::kHeld;
}

}  // namespace

std::size_t start_places(std::size_t cores) {
    return 3 * std::max<std::size_t>(cores, 2);
}

std::size_t free_start_places(const std::vector<NodeWatch>& nodes, std::size_t places,
                              SteadyTime now) {
    const auto taken = std::ranges::count_if(
        nodes, [&](const NodeWatch& node) { return takes_start_place(node, now); });
    return places - std::min(places, static_cast<std::size_t>(taken));
}

}  // namespace ballast::cli
