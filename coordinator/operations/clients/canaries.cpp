#include "coordinator/operations/clients/canaries.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kAgain{10};
constexpr std::chrono::seconds kStart{10};        // canaries hold up nothing for longer
constexpr std::chrono::seconds kCalm{4};          // between two batches, at most
constexpr std::chrono::seconds kLearns{120};      // what clients wait without any restart
constexpr std::chrono::seconds kLearnsFirst{20};  // Before the first stop, no stall is ours.

bool has_begun(const Operation& operation) {
    return std::ranges::any_of(operation.nodes,
                               [](const auto& node) { return node.began.has_value(); });
}

// A stall needs this long to show in the canaries.
std::chrono::milliseconds stall_shows(const CanaryState& canaries) {
    return std::min<std::chrono::milliseconds>(canaries.clients_may_wait * 2, kCalm);
}

Blocker clients_rest() {
    return {.code = "CLIENTS_REST", .message = "pausing to let clients recover"};
}

// Serving ones of whose clients nothing is known. A lone broker has no canary.
std::vector<const NodeView*> brokers_without_canary(const ClusterView& view) {
    std::vector<const NodeView*> found;
    if (std::ranges::count(view.nodes, Role::kafka, &NodeView::role) < 2) {
        return found;
    }
    for (const auto& node : view.nodes) {
        if (node.role == Role::kafka && is_fresh(view, node.heard) &&
            node.state == node_state::kServing && !node.clients_wait) {
            found.push_back(&node);
        }
    }
    return found;
}

// A record that nobody acknowledges at all is never usual: what is taken for usual stays below the
// calm between two batches, in which such a one would be seen.
void learn_what_is_usual(Operation& operation, CanaryState& canaries, const Situation& now) {
    constexpr std::chrono::milliseconds kNeverUsual{2500};
    static_assert(kNeverUsual * 3 / 2 < kCalm);
    const auto wait = *find_longest_wait(now.view)->clients_wait;
    if (!canaries.learns_since) {
        canaries.learns_since = now.now;
        canaries.longest_wait = wait;
    }
    canaries.longest_wait = std::max(canaries.longest_wait, wait);
    const bool is_first = !has_begun(operation) && operation.work.document.step == 1;
    if (now.now - *canaries.learns_since < (is_first ? kLearnsFirst : kLearns)) {
        return;
    }
    canaries.learns_since.reset();
    if (canaries.longest_wait < kNeverUsual) {
        canaries.clients_may_wait = canaries.longest_wait * 3 / 2;
        operation.tell(now.wall,
                       fmt::format("canary writes waited up to {:.1f} s while no node was "
                                   "restarting; this latency is treated as normal for the cluster",
                                   std::chrono::duration<double>(canaries.longest_wait).count()));
    }
}

}  // namespace

void keep_canaries(CanaryState& canaries, bool judges_change, const Situation& now, Step& step) {
    if (now.now - canaries.ordered < kAgain) {
        return;
    }
    canaries.ordered = now.now;
    canaries.first_ordered = canaries.first_ordered.value_or(now.now);
    for (const auto& node : now.view.nodes) {
        // One that does not run for long would only tell that its own partition is offline.
        if (node.role == Role::kafka && is_fresh(now.view, node.heard) &&
            node.intent != "stopped" && node.state != node_state::kHeld) {
            step.orders.push_back(CanaryOrder{.node = node.name, .judges_change = judges_change});
        }
    }
}

// In coarse steps: each new value is written to the journal.
void note_waits(Operation& operation, const ClusterView& view) {
    constexpr std::chrono::milliseconds kStep{100};
    if (const auto* const node = find_longest_wait(view)) {
        operation.longest_wait =
            std::max(operation.longest_wait, *node->clients_wait / kStep * kStep);
    }
}

std::optional<Blocker> clients_object(Operation& operation, CanaryState& canaries,
                                      const Situation& now) {
    const bool may_start = !canaries.first_ordered || now.now - *canaries.first_ordered < kStart;
    if (const auto blind = brokers_without_canary(now.view); !blind.empty() && may_start) {
        return Blocker{
            .code = "CANARY_STARTS",
            .message = fmt::format("waiting for the canary of {} to start measuring client latency",
                                   blind.front()->name),
            .node = blind.front()->name};
    }
    if (auto blocker = clients_waiting(now.view, canaries.clients_may_wait)) {
        if (now.now - canaries.clients_waited > kCalm) {
            canaries.learns_since.reset();  // what passes is not usual
        }
        canaries.clients_waited = now.now;
        learn_what_is_usual(operation, canaries, now);
        return blocker;
    }
    const auto calm = std::clamp<std::chrono::milliseconds>(canaries.longest_wait * 2,
                                                            stall_shows(canaries), kCalm);
    return now.now - canaries.clients_waited < calm ? std::optional(clients_rest()) : std::nullopt;
}

std::optional<Blocker> pause_after_elections(const CanaryState& canaries,
                                             const LeaderState& leaders, const Situation& now) {
    if (now.now - leaders.elected <= stall_shows(canaries) &&
        !have_canaries_passed(leaders, now.view)) {
        return clients_rest();
    }
    return std::nullopt;
}

void tell_blind_spots(Operation& operation, const Situation& now) {
    if (has_begun(operation)) {
        return;
    }
    const auto blind = brokers_without_canary(now.view);
    if (blind.empty()) {
        return;
    }
    const auto& first = *blind.front();
    const auto others = blind.size() == 1 ? ""
                                          : fmt::format(" and {} more broker{}", blind.size() - 1,
                                                        blind.size() == 2 ? "" : "s");
    operation.tell(now.wall, fmt::format("the client impact on {}{} cannot be measured: {}",
                                         first.name, others,
                                         first.canary_problem.empty() ? "its canary is disabled"
                                                                      : first.canary_problem));
}

}  // namespace ballast::coordinator
