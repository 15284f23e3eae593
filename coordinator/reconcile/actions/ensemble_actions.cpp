// Changes the members of the ZooKeeper ensemble through the agents.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/agent_api/at_once.hpp"
#include "common/agent_api/ensemble.hpp"
#include "common/base/collect.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/member_stages.hpp"

namespace ballast::coordinator {
namespace {

using zookeeper::Membership;

// The codes of another change in progress, or of a server that has not copied all data yet.
constexpr std::array<std::string_view, 5> kPassing{"RECONFIG_IN_PROGRESS", "NEW_CONFIG_NO_QUORUM",
                                                   "BAD_VERSION", "CONNECTION_LOSS",
                                                   "CONNECTION_CLOSED"};

template <class Ask>
Result<Membership> ask_server(const AdminCluster& cluster, int id, Ask ask) {
    const auto server = std::ranges::find_if(cluster.nodes, [id](const NodeIdentity& node) {
        return node.role == Role::zookeeper && node.id == id;
    });
    if (server == cluster.nodes.end()) {
        return fail(ErrorKind::not_found, fmt::format("there is no node zookeeper-{}", id));
    }
    auto answer = agent_api::ask_each<Membership>(cluster.agents, {*server}, ask).front();
    return in_context(std::move(answer), server->name);
}

// A server that joins is asked itself. A removal goes to zookeeper-1, which always stays. The last
// step confirms the members, which makes ZooKeeper refuse any earlier request that is still in
// flight.
Result<ActionReport> take_member_step(const AdminCluster& cluster, int count) {
    constexpr std::chrono::seconds kAnswer{20};
    constexpr zookeeper::MemberStep kConfirm{.id = 1, .votes = true, .confirms = true};
    TRY(const auto members, ask_server(cluster, 1, [&](agent_api::Agent& agent, std::size_t) {
            return agent_api::ask_members(agent, kAnswer);
        }));
    const auto step = zookeeper::next_member_step(members, count).value_or(kConfirm);
    const auto changed =
        ask_server(cluster, step.votes ? step.id : 1, [&](agent_api::Agent& agent, std::size_t) {
            return agent_api::change_member(agent, step, members.version, kAnswer);
        });
    // An agent that may not change the members has no request in flight.
    if (step.confirms && (changed || changed.error().code == "SUPER_UNKNOWN")) {
        return ActionReport{};
    }
    TRY_VOID(changed);
    return ActionReport{
        .pending = fmt::format("it has {} voters", changed->voters()),
        .notes = {fmt::format("zookeeper-{} {}; the ensemble has {} voters", step.id,
                              step.votes ? "joined" : "left", changed->voters())}};
}

Result<ActionReport> step_ensemble(const ActionContext& context, const Operation& operation,
                                   const Action& /*action*/) {
    auto report = take_member_step(context.cluster, operation.staged->goal.replicas);
    if (!report && std::ranges::count(kPassing, report.error().code) != 0) {
        return ActionReport{.pending = report.error().message};
    }
    return report;
}

Result<ActionReport> tell_ensemble(const ActionContext& context, const Operation& operation,
                                   const Action& /*action*/) {
    auto nodes = context.cluster.nodes;
    std::erase_if(nodes, [&](const NodeIdentity& node) {
        return std::ranges::count(operation.staged->goal.leaving, node.name) != 0;
    });
    auto servers = to_vector_if(
        nodes, [](const auto& node) { return node.role == Role::zookeeper; },
        [](const auto& node) { return ZooKeeperPeer{node.id, node.address}; });
    const auto answers = agent_api::ask_each<void>(
        context.cluster.agents, nodes, [&](agent_api::Agent& agent, std::size_t /*index*/) {
            return agent_api::tell_peers(agent, {.zookeepers = servers}, agent_api::kCommandLimit);
        });
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        TRY_VOID(in_context(answers[i], nodes[i].name));
    }
    return ActionReport{};
}

// A broker that knows only one of several ZooKeeper servers or controllers would fail with it.
Result<ActionReport> find_dependent_brokers(const ActionContext& context,
                                            const Operation& operation, const Action& /*action*/) {
    const auto& goal = operation.staged->goal;
    const char* const key =
        goal.role == Role::zookeeper ? "zookeeper.connect" : "controller.quorum.bootstrap.servers";
    // This decides for a broker that does not respond. A repeated request has no earlier count.
    const bool may_know_one = goal.replicas_before == 1 || goal.replicas_before == goal.replicas;
    auto brokers = context.cluster.nodes;
    std::erase_if(brokers, [&](const NodeIdentity& node) {
        return node.role != Role::kafka || goal.replicas == 1;
    });
    const auto settings = read_from_brokers(context, brokers, key);
    ActionReport report;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (settings[i] ? !settings[i]->contains(',') : may_know_one) {
            report.items.push_back(brokers[i].name);
        }
    }
    return report;
}

}  // namespace

std::vector<ActionRow> ensemble_actions() {
    return {{kChangeEnsemble, step_ensemble},
            {kAnnounceEnsemble, tell_ensemble},
            {kFindDependentBrokers, find_dependent_brokers}};
}

}  // namespace ballast::coordinator
