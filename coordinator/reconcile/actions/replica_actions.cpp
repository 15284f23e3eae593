// Has the agents verify the copies of a partition, and asks one of them to set its copy aside.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/agent_api/damaged_copies.hpp"
#include "common/base/advice.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/operations/runner/send_order.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/node_rule.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/replica_stages.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kReplicaAnswer{15};

// The members are the node names. Each has its agent's last response, or an "error".
using CopyChecks = Json::Value;

bool is_being_read(const Json::Value& check) {
    return check.isNull() || !check["cursor"].asString().empty();
}

Json::Value read_copy_check(const Result<std::string>& answer) {
    const auto check = [&]() -> Result<Json::Value> {
        TRY(const auto body, answer);
        TRY(auto root, parse_json(body));
        TRY_VOID(JsonView(root).string("cursor"));
        TRY_VOID(JsonView(root).string("damage"));
        TRY_VOID(JsonView(root).integer("end_offset"));
        return root;
    }();
    if (check) {
        return *check;
    }
    return json_object({{"error", check.error().message}});
}

std::string copy_in_words(const Json::Value& check) {
    if (check.isMember("error")) {
        return "it could not be read: " + check["error"].asString();
    }
    const auto offset = check["end_offset"].asInt64();
    if (const auto damage = check["damage"].asString(); !damage.empty()) {
        return fmt::format("it is damaged at offset {} ({})", offset, damage);
    }
    return fmt::format("it has no error up to offset {}, {}", offset,
                       is_being_read(check) ? "and the rest was not read yet" : "where it ends");
}

// Reads each copy for a few more seconds. The notes say what each has.
ActionReport continue_reading(const ActionContext& context, const Goal& goal,
                              const ReplacedReplica& replica, CopyChecks checks) {
    std::vector<NodeIdentity> asked;
    for (const auto& name : replica.nodes) {
        const auto node = std::ranges::find(context.cluster.nodes, name, &NodeIdentity::name);
        if (node == context.cluster.nodes.end()) {
            checks[name]["error"] = "the broker is not a member of the cluster";
        } else if (is_being_read(checks[name])) {
            asked.push_back(*node);
        }
    }
    const auto answers = agent_api::ask_each<std::string>(
        context.cluster.agents, asked, [&](agent_api::Agent& agent, std::size_t i) {
            Json::Value body;
            body["partition"] = goal.partition;
            body["cursor"] = checks[asked[i].name]["cursor"].asString();
            return agent.ask(
                {.method = "POST", .target = agent_api::kReplicaCheckPath, .body = to_json(body)},
                kReplicaAnswer);
        });
    for (std::size_t i = 0; i < asked.size(); ++i) {
        checks[asked[i].name] = read_copy_check(answers[i]);
    }
    ActionReport report;
    for (const auto& name : replica.nodes) {
        const auto& check = std::as_const(checks)[name];
        const bool is_in_sync = replica.in_sync.contains(name);
        report.notes.push_back(fmt::format("the copy on {} is {}, and {}", name,
                                           is_in_sync ? "in sync" : "not in sync",
                                           copy_in_words(check)));
        if (!is_in_sync || name == goal.nodes.front()) {
            continue;
        }
        if (is_being_read(check)) {
            report.pending = fmt::format("{} is at offset {}", name, check["end_offset"].asInt64());
        } else if (check["damage"] == "") {
            report.items.push_back(name);
        }
    }
    if (!report.pending.empty()) {
        report.items = {to_json(checks)};
    }
    return report;
}

Result<ActionReport> read_replicas(const ActionContext& context, const Operation& operation,
                                   const Action& action) {
    const auto& goal = operation.staged->goal;
    const auto replica = find_replaced_replica(goal, context.view);
    if (!replica) {
        return ActionReport{.pending = replica.error().message, .items = action.nodes};
    }
    TRY(auto checks, parse_json(action.nodes.empty() ? "{}" : action.nodes.front()));
    auto report = continue_reading(context, goal, *replica, std::move(checks));
    if (!report.pending.empty()) {
        report.notes.clear();
    }
    return report;
}

Result<ActionReport> elect_sound_replica(const ActionContext& context, const Operation& operation,
                                         const Action& /*action*/) {
    TRY(const auto replica, find_replaced_replica(operation.staged->goal, context.view));
    const auto& reordered = operation.handover.reordered;
    const auto order =
        !reordered.empty() && reordered.back().from == replica.ids
            ? Order(ReorderOrder{.moves = {reordered.back()}})
            : Order(ElectionOrder{.partitions = {{replica.topic, {replica.partition}}}});
    return request_leaders(context, order);
}

Result<ActionReport> ask_to_set_aside(const ActionContext& context, const Operation& operation,
                                      const Action& action) {
    const auto& goal = operation.staged->goal;
    Json::Value body;
    body["partition"] = goal.partition;
    // After a lost journal, operations are numbered from 1 again.
    body["tag"] =
        fmt::format("{}-{}", operation.id, std::chrono::system_clock::to_time_t(operation.created));
    for (const auto& name : action.nodes) {
        if (const auto* const node = find_node(context.view, name)) {
            body["sound_brokers"].append(node->id);
        }
    }
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, goal.nodes));
    const auto answers = agent_api::ask_all(
        context.cluster.agents, nodes,
        {.method = "POST", .target = agent_api::kReplicaReplacementPath, .body = to_json(body)},
        kReplicaAnswer);
    TRY(const auto text, answers.front());
    TRY(const auto root, parse_json(text));
    TRY(auto moved_to, JsonView(root).string("moved_to"));
    TRY(const auto problem, JsonView(root).string("problem"));
    return ActionReport{
        .items = {std::move(moved_to),
                  problem.empty()
                      ? "the request had expired, or its agent was restarted; repeat the command"
                      : problem}};
}

boost::asio::awaitable<Result<bool>> ask_for_eligible_leaders(kafka::Exchange& exchange,
                                                              kafka::CallLimit /*limit*/) {
    co_return kafka::level_of(exchange.api_versions().features, kafka::kEligibleLeaders) > 0;
}

Result<std::string> predict_kept_copy(const ActionContext& context, const Goal& goal,
                                      const ReplacedReplica& replica, std::size_t in_sync) {
    TRY(const bool has_eligible_leaders,
        ask_any_broker<bool>(broker_agents(context.cluster), ask_for_eligible_leaders));
    return why_copy_would_stay(context.view, goal, replica, in_sync, has_eligible_leaders);
}

std::size_t others_in_sync(const Goal& goal, const ReplacedReplica& replica) {
    return replica.in_sync.size() - replica.in_sync.count(goal.nodes.front());
}

Result<ActionReport> check_set_aside(const ActionContext& context, const Operation& operation,
                                     const Action& /*action*/) {
    const auto& goal = operation.staged->goal;
    TRY(const auto replica, find_replaced_replica(goal, context.view));
    TRY(auto why, predict_kept_copy(context, goal, replica, others_in_sync(goal, replica)));
    return why.empty() ? ActionReport{} : ActionReport{.items = {std::move(why)}};
}

// A damaged leader can keep a follower out of the ISR, which ends when the leadership moves.
bool may_hold_follower(const ClusterView& view, const ReplacedReplica& replica) {
    return replica.in_sync.size() < replica.nodes.size() &&
           std::ranges::all_of(replica.ids, [&](int id) { return is_registered(view.kafka, id); });
}

Result<void> check_replica_may_stop(const ClusterView& view, const Goal& goal,
                                    const ReplacedReplica& replica) {
    const auto may = may_stop(view, goal.nodes, goal.policy);
    for (const auto& blocker : may.blockers) {
        if (blocker.code != "UNDER_MIN_ISR" || !may_hold_follower(view, replica)) {
            const Error error{
                ErrorKind::refused,
                fmt::format("{} cannot be restarted now: {}", goal.nodes.front(), blocker.message),
                blocker.unknown ? "NOT_KNOWN" : "NOT_SAFE"};
            return std::unexpected(is_excusable(blocker.code) ? lifted_by(error, Risk::unavailable)
                                                              : error);
        }
    }
    return {};
}

}  // namespace

Result<ActionReport> request_leaders(const ActionContext& context, const Order& order) {
    const auto* const controller = way_to_controller(context.view);
    if (controller == nullptr) {
        return fail(ErrorKind::unreachable, "no active controller is known");
    }
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, {controller->name}));
    const auto answers = agent_api::ask_each<OrderState>(
        context.cluster.agents, nodes, [&](agent_api::Agent& agent, std::size_t /*i*/) {
            return send_order(agent, order, 0, {}, kReplicaAnswer);
        });
    TRY_VOID(answers.front());
    return ActionReport{.pending = "Kafka's metadata does not show the new leader yet"};
}

std::vector<ActionRow> replica_actions() {
    return {{kReadReplicas, read_replicas},
            {kElectSoundReplica, elect_sound_replica},
            {kCheckSetAside, check_set_aside},
            {kRequestSetAside, ask_to_set_aside},
            {kEndSetAside, ask_to_set_aside}};
}

Result<Prepared> prepare(const ActionContext& context, const api::ReplaceReplicaRequest& request) {
    const auto& name = request.node;
    Prepared prepared{.goal = {.nodes = {name}}};
    auto& goal = prepared.goal;
    goal.partition = request.partition;
    goal.policy = context.policy;
    TRY(const auto replica, find_replaced_replica(goal, context.view));
    const auto* const node = find_node(context.view, name);
    if (node == nullptr || !is_fresh(context.view, node->heard)) {
        return fail(ErrorKind::refused, "the agent of " + name + " is not responding", "NOT_KNOWN");
    }
    const auto read = continue_reading(context, goal, replica, Json::objectValue);
    prepared.details.copies = std::vector<Json::Value>(read.notes.begin(), read.notes.end());
    if (read.items.empty()) {
        prepared.refusal = Error{ErrorKind::refused, no_sound_copy(goal), kNoSoundCopy};
        return prepared;
    }
    TRY(auto why, predict_kept_copy(context, goal, replica,
                                    may_hold_follower(context.view, replica)
                                        ? replica.nodes.size() - 1
                                        : others_in_sync(goal, replica)));
    if (!why.empty()) {
        prepared.refusal = Error{ErrorKind::refused, std::move(why), kCopyNeeded};
    } else if (node->incarnation.empty() && !node->on_hold) {
        goal.step = kStartsStoppedBroker;
    } else if (const auto may = check_replica_may_stop(context.view, goal, replica); !may) {
        prepared.refusal = may.error();
    }
    return prepared;
}

}  // namespace ballast::coordinator
