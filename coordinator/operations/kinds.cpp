#include "coordinator/operations/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <utility>

#include "coordinator/operations/draining.hpp"
#include "coordinator/operations/migrating.hpp"
#include "coordinator/operations/moving_on_disks.hpp"
#include "coordinator/operations/moving_replicas.hpp"
#include "coordinator/operations/new_agents.hpp"
#include "coordinator/operations/new_settings.hpp"
#include "coordinator/operations/next_restarts.hpp"
#include "coordinator/operations/nodes_in_hand.hpp"
#include "coordinator/operations/votes.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/node_rule.hpp"

namespace ballast::coordinator {
namespace {

// Each node alone, in the order in which they are named. Whether the cluster can spare it now is
// asked when its turn comes.
template <bool ends_jvm, int seconds>
RollPlan one_by_one(const ClusterView& view, const RollOptions& options) {
    RollPlan plan;
    std::set<std::string_view> named;
    for (const auto& name : options.nodes) {
        if (!named.insert(name).second) {
            continue;
        }
        const auto* const node = find_node(view, name);
        if (node == nullptr) {
            plan.refused.push_back({.code = "NO_SUCH_NODE",
                                    .message = fmt::format("there is no node {}", name),
                                    .node = name});
        } else if (!ends_jvm && is_fresh(view, node->heard)) {
            plan.batches.push_back({.nodes = {name}, .why = {}});
        } else if (auto blockers = node_blockers(view, *node); !blockers.empty()) {
            std::ranges::move(blockers, std::back_inserter(plan.refused));
        } else {
            plan.batches.push_back({.nodes = {name}, .why = {}});
        }
    }
    plan.expected = std::chrono::seconds{seconds} * plan.batches.size();
    return plan;
}

constexpr std::array<Kind, 19> kKinds{{
    {.name = "roll",
     .plan = plan_roll,
     .turns = {.one = "restarts",
               .many = "restart",
               .ends_jvm = true,
               .choose = next_restarts,
               .follow = follow_nodes_in_hand}},
    {.name = "restart",
     .plan = one_by_one<true, 20>,
     .turns = {.one = "restarts",
               .many = "restart",
               .ends_jvm = true,
               .first_failure = OperationEvent::failed,
               .choose = next_restarts,
               .follow = follow_nodes_in_hand}},
    {.name = "agent-upgrade",
     .plan = one_by_one<false, 1>,
     .turns = {.one = "gets a new agent",
               .many = "get new agents",
               .first_failure = OperationEvent::failed,
               .choose = next_agent,
               .follow = follow_new_agent}},
    {.name = "apply",
     .plan = plan_roll,
     .turns = {.one = "restarts with the new configuration",
               .many = "restart with the new configuration",
               .ends_jvm = true,
               .first_failure = OperationEvent::failed,
               .choose = next_restarts,
               .follow = follow_nodes_in_hand}},
    {.name = "settings",
     .plan = one_by_one<false, 1>,
     .turns = {.one = "applies the new settings",
               .many = "apply the new settings",
               .first_failure = OperationEvent::failed,
               .choose = next_settings,
               .follow = follow_new_settings}},
    {.name = "rebalance",
     .plan = plan_moves,
     .turns = {.one = "takes part in the reassignment",
               .many = "take part in the reassignment",
               .loads_nodes = true,
               .choose = next_moves,
               .follow = follow_moves}},
    {.name = "migrate",
     .plan = one_by_one<false, 20>,
     .turns = {.one = "restarts",
               .many = "restart",
               .ends_jvm = true,
               .choose = next_in_migration,
               .follow = follow_migration}},
    {.name = "add-votes",
     .plan = plan_votes,
     .turns = {.one = "becomes a voter",
               .many = "become voters",
               .first_failure = OperationEvent::failed,
               .choose = next_vote,
               .follow = follow_vote}},
    {.name = "remove-votes",
     .plan = plan_votes,
     .turns = {.one = "is removed as a voter",
               .many = "are removed as voters",
               .first_failure = OperationEvent::failed,
               .choose = next_vote,
               .follow = follow_vote}},
    {.name = "disks",
     .plan = plan_moves,
     .turns = {.one = "moves replicas between its log directories",
               .many = "move replicas between their log directories",
               .loads_nodes = true,
               .choose = next_moves,
               .follow = follow_moves_on_disks}},
    {.name = "drain",
     .plan = plan_drain,
     .turns = {.one = "changes its leadership",
               .many = "change their leadership",
               .choose = next_drained,
               .follow = follow_drain}},
    {.name = "scale", .turns = {.one = "joins or leaves the cluster"}},
    {.name = "kraft-migration", .turns = {.one = "joins or leaves the cluster"}},
    {.name = "finalize-upgrade"},
    {.name = "replace-node", .turns = {.one = "is being replaced"}},
    {.name = "rotate-certificates", .turns = {.one = "gets a new certificate"}},
    {.name = "rotate-ca", .turns = {.one = "gets a new certificate"}},
    {.name = "rotate-password"},
    {.name = "empty-log-dir"},
}};

}  // namespace

const Kind& row_of(OperationKind kind) {
    return kKinds.at(static_cast<std::size_t>(kind));
}

void give_up(Operation& operation, WallTime at, std::string code, const std::string& why) {
    apply(operation, row_of(operation.work.kind).turns.first_failure, at, why);
    operation.code = std::move(code);
}

std::string_view to_string(OperationKind kind) {
    return row_of(kind).name;
}

std::optional<OperationKind> parse_operation_kind(std::string_view text) {
    const auto* const at = std::ranges::find(kKinds, text, &Kind::name);
    return at == kKinds.end() ? std::nullopt
                              : std::optional(static_cast<OperationKind>(at - kKinds.begin()));
}

}  // namespace ballast::coordinator
