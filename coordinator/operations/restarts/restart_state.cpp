#include "coordinator/operations/restarts/restart_state.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "coordinator/plan/stops/node_rule.hpp"

namespace ballast::coordinator {
namespace {

// Waiting does not resolve these refusals. They come from the agent's clock or disk, or from a
// broker that disagrees with the cluster's view.
constexpr std::array<std::string_view, 6> kNoRemedyButAPerson{
    "CLOCKS_DIFFER",   "EXPIRED",      "NOT_KEPT",
    "NOT_CARRIED_OUT", "DISKS_SILENT", "NO_REPLICA_TO_SPARE"};

}  // namespace

NodeInHand& watch_of(NodesInHand& nodes, const std::string& name, SteadyTime now) {
    return nodes.try_emplace(name, NodeInHand{.moved = now}).first->second;
}

void on_restart_answer(NodesInHand& nodes, const std::string& name,
                       const Result<OrderState>& answer) {
    const auto found = nodes.find(name);
    if (found == nodes.end()) {
        return;
    }
    auto& node = found->second;
    const bool refused = is_refusal(answer);
    node.disobeys = refused && std::ranges::find(kNoRemedyButAPerson, answer.error().code) !=
                                   kNoRemedyButAPerson.end();
    node.would_not_start = refused && answer.error().code == kCannotStartAgain;
    if (answer) {
        node.taken = true;
        node.obeyed = *answer == OrderState::done;
    } else if (refused && answer.error().code != "WRONG_INCARNATION") {
        // Else another JVM runs already, as the next report will tell.
        node.refusal = answer.error().message;
    }
}

}  // namespace ballast::coordinator
