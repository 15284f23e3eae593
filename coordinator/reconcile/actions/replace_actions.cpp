// Checks what is lost with a broker's disks, gives up what the operator accepted, and starts it.
#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/agents/controller_vote.hpp"
#include "coordinator/operations/order.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/actions/lost_replicas.hpp"
#include "coordinator/reconcile/actions/metadata_replacement.hpp"
#include "coordinator/reconcile/actions/unclean_election.hpp"
#include "coordinator/reconcile/replace_stages.hpp"

namespace ballast::coordinator {
namespace {

// Of the accepted partitions as JSON. The whole journal in Kubernetes may have 900 KiB.
constexpr std::size_t kMostAcceptedBytes = std::size_t{192} << 10U;

struct ReplicaStates {
    kafka::Metadata metadata;
    kafka::EligibleLeaders eligible;
};

struct LossSurvey {
    bool is_registered = false;  // nothing else is filled in then
    LostReplicas lost = {};
    std::optional<Error> logs_unknown = {};  // all disks count as lost then
};

boost::asio::awaitable<Result<ReplicaStates>> ask_replica_states(kafka::Exchange& exchange,
                                                                 kafka::CallLimit limit) {
    limit.response_bytes = kafka::kMaxMetadataFrame;
    CO_TRY(auto metadata,
           co_await kafka::ask_metadata(exchange, {.all = true, .names = {}}, limit));
    CO_TRY(auto eligible, co_await kafka::ask_eligible_leaders(exchange, metadata, limit));
    co_return ReplicaStates{.metadata = std::move(metadata), .eligible = std::move(eligible)};
}

bool lists_broker(const kafka::Metadata& metadata, std::int32_t id) {
    return std::ranges::count(metadata.brokers, id, &kafka::Broker::id) != 0;
}

Result<NodeIdentity> replaced_node(const ActionContext& context, const Goal& goal) {
    if (goal.nodes.size() != 1) {
        return fail(ErrorKind::invalid, "a replacement must name exactly one node");
    }
    TRY(auto nodes, choose_nodes(context.cluster.nodes, goal.nodes));
    return std::move(nodes.front());
}

Result<agent_api::NodeReport> ask_replaced(const ActionContext& context, const NodeIdentity& node) {
    return in_context(std::move(agent_api::ask_nodes(context.cluster.agents, {node}).front()),
                      "its agent is not responding");
}

// A broker with several disks may have lost only one of them.
Result<std::set<std::string>> surviving_logs(const ActionContext& context,
                                             const NodeIdentity& node) {
    constexpr std::chrono::seconds kListLogs{10};
    const auto answers = agent_api::ask_all(context.cluster.agents, {node},
                                            {.target = "/v1/partition-logs"}, kListLogs);
    TRY(const auto body, answers.front());
    TRY(const auto root, parse_json(body, {.bytes = kafka::kMaxMetadataFrame}));
    TRY(const auto logs, JsonView(root).strings("logs"));
    return std::set<std::string>(logs.begin(), logs.end());
}

// Kafka is asked last, so that its answer is fresh when an election follows.
Result<LossSurvey> survey_loss(const ActionContext& context, const NodeIdentity& node,
                               const Goal& goal) {
    TRY(auto also_lost, lost_broker_ids(goal.also_lost));
    const auto logs = surviving_logs(context, node);
    TRY(auto states,
        ask_any_broker<ReplicaStates>(broker_agents(context.cluster), ask_replica_states));
    if (lists_broker(states.metadata, node.id)) {
        return LossSurvey{.is_registered = true};
    }
    return LossSurvey{.lost = find_lost_replicas(states.metadata, node.id,
                                                 {.eligible = std::move(states.eligible),
                                                  .logs = logs.value_or(std::set<std::string>{}),
                                                  .also_lost = std::move(also_lost)}),
                      .logs_unknown = logs ? std::nullopt : std::optional(logs.error())};
}

std::vector<std::string> offline_brokers(const LostReplicas& lost) {
    return to_vector(lost.away_brokers, [&](const auto id) { return node_name(Role::kafka, id); });
}

std::string offline_replicas_text(const std::string& node, const LostReplicas& lost) {
    return fmt::format(
        "offline replicas on {} may have records that {} lost, and electing another leader would "
        "truncate them",
        join(offline_brokers(lost), ", "), node);
}

// Empty if everything that would be lost now was accepted.
std::string objection_to_loss(const std::string& node, const LostReplicas& lost, const Goal& goal) {
    if (!lost.away.empty()) {
        return fmt::format("{}; start {}, then run `ballast node replace {}` again",
                           offline_replicas_text(node, lost), join(offline_brokers(lost), ", "),
                           node);
    }
    const std::set<std::string_view> accepted(goal.accepted_loss.begin(), goal.accepted_loss.end());
    auto names = partitions_losing_records(lost);
    std::erase_if(names, [&](const std::string& name) { return accepted.contains(name); });
    if (names.empty()) {
        return {};
    }
    return fmt::format(
        "{}{} would lose records too, and that loss was not accepted; cancel this operation, then "
        "run `ballast node replace {}` to review the loss",
        names.front(), names.size() == 1 ? "" : fmt::format(" and {} more", names.size() - 1),
        node);
}

std::string give_up_by_hand(const std::string& node) {
    return fmt::format(
        "partitions with no other replica must be given up on the broker's own host; `ballast node "
        "show {0}` names the file to create there. Then run `ballast node replace {0}` again",
        node);
}

// The elections come first. Once the loss is accepted the broker may start, and as an empty leader
// it would make the out-of-sync replicas delete their records.
Result<ActionReport> give_up_partitions(const ActionContext& context, const Operation& operation,
                                        const Action& /*action*/) {
    const auto& goal = operation.staged->goal;
    TRY(const auto node, replaced_node(context, goal));
    TRY(const auto survey, survey_loss(context, node, goal));
    const auto& lost = survey.lost;
    if (auto objection = objection_to_loss(node.name, lost, goal); !objection.empty()) {
        if (survey.logs_unknown) {
            return std::unexpected(in_context(
                *survey.logs_unknown, "the agent did not list what is left on the broker's disks"));
        }
        return ActionReport{.items = {std::move(objection)}};
    }
    ActionReport report;
    if (!lost.behind.empty()) {
        TRY_VOID(elect_unclean(context.cluster, lost.behind));
        report.notes.emplace_back("Out-of-sync replicas were elected as leaders.");
    }
    if (!lost.alone.empty() && !context.instances.is_managed()) {
        report.items = {give_up_by_hand(node.name)};
    } else if (!lost.alone.empty()) {
        const auto accepted = context.platform.accept_loss(node.name);
        if (!accepted && accepted.error().code == kPlatformBusy) {
            report.pending = accepted.error().message;
            return report;
        }
        TRY_VOID(accepted);
        report.notes.emplace_back("Partitions without another replica will start empty.");
    }
    return report;
}

Result<ActionReport> start_broker(const ActionContext& context, const Operation& operation,
                                  const Action& /*action*/) {
    TRY(const auto node, replaced_node(context, operation.staged->goal));
    if (context.instances.is_managed() && !context.instances.running.contains(node.name)) {
        TRY_VOID(context.platform.ensure_node(node.name));
        return ActionReport{.pending = "its agent is starting"};
    }
    TRY(const auto report, ask_replaced(context, node));
    if (report.ready && report.run_wanted()) {
        return ActionReport{};
    }
    auto command = agent_api::make_command(agent_api::Verb::start,
                                           "its lost or damaged data is being replaced");
    // An agent lets only an operator start a node that an operator has stopped.
    auto as_operator = agents_of(context.cluster.folder);
    if (!as_operator && !report.run_wanted()) {
        as_operator = agents_as_temporary_operator(context.cluster.folder);
    }
    // A coordinator's command must carry an epoch. The agent's own takes control away from nobody.
    if (!as_operator) {
        command.epoch = std::max<std::uint64_t>(report.epoch, 1);
        command.expires = SystemClock().wall() + kOrderLife;  // agents refuse a longer life
    }
    const auto answers = agent_api::give_orders(as_operator.value_or(context.cluster.agents),
                                                {{.node = node, .command = command}});
    return answers.front() ? Result<ActionReport>() : std::unexpected(answers.front().error());
}

// A blocked start is an error, which is retried for a while: the agent may not have seen the
// elections yet.
Result<ActionReport> await_broker(const ActionContext& context, const Operation& operation,
                                  const Action& /*action*/) {
    TRY(const auto node, replaced_node(context, operation.staged->goal));
    TRY(const auto report, ask_replaced(context, node));
    if (!report.run_wanted()) {
        return fail(ErrorKind::io, "the node was stopped by another command");
    }
    if (report.state == node_state::kHeld) {
        return fail(ErrorKind::io, fmt::format("HELD ({}): {}; see `ballast node show {}`",
                                               report.code, report.reason, node.name));
    }
    return ActionReport{.pending = report.ready ? "" : "it is " + report.state};
}

Result<ActionReport> elect_abandoned(const ActionContext& context, const Operation& operation,
                                     const Action& /*action*/) {
    const auto& goal = operation.staged->goal;
    TRY(const auto node, replaced_node(context, goal));
    TRY(const auto also_lost, lost_broker_ids(goal.also_lost));
    TRY(const auto states,
        ask_any_broker<ReplicaStates>(broker_agents(context.cluster), ask_replica_states));
    if (!lists_broker(states.metadata, node.id)) {
        return ActionReport{.pending = node.name + " is not registered yet"};
    }
    const auto abandoned =
        find_abandoned_partitions(states.metadata, node.id, also_lost,
                                  {goal.accepted_loss.begin(), goal.accepted_loss.end()});
    if (abandoned.empty()) {
        return ActionReport{};
    }
    TRY_VOID(elect_unclean(context.cluster, abandoned));
    return ActionReport{.notes = {"Partitions that lost all replicas have a leader again."}};
}

// In combined mode, the configuration does not say which brokers are controllers.
Result<bool> is_quorum_member(const ActionContext& context, const NodeIdentity& node,
                              const Result<agent_api::NodeReport>& report) {
    if (node.role == Role::kafka && is_splitting(context.document)) {
        return find_voter(context.view, node.id) != nullptr;
    }
    if (node.role != Role::kafka || context.document.controllers.replicas > 0 ||
        has_zookeeper(context.document)) {
        return node.role == Role::controller;
    }
    if (node.quorum.is_used()) {
        return node.quorum.has_controller(node.id);
    }
    if (find_voter(context.view, node.id) != nullptr) {
        return true;
    }
    // An interrupted replacement may have removed the old voter already.
    const auto addresses = report ? report->controllers.value_or("") : "";
    if (std::ranges::count(split(addresses, ','), node.address) != 0) {
        return true;
    }
    if (!context.view.nodes.empty() && context.view.kafka.quorum.voters.empty()) {
        return fail(ErrorKind::refused,
                    "no broker has reported the voters of the controller quorum yet; see `ballast "
                    "status`",
                    "NOT_KNOWN");
    }
    return false;
}

Result<void> check_replaceable(const NodeIdentity& node,
                               const Result<agent_api::NodeReport>& report) {
    if (node.role == Role::controller) {
        return fail(ErrorKind::refused,
                    fmt::format("{0} must be running before it can become a voter; run `ballast "
                                "node start {0}`, then repeat this command",
                                node.name));
    }
    if (node.role != Role::kafka) {
        return fail(ErrorKind::refused,
                    fmt::format("{} does not need to be replaced: a ZooKeeper server with an empty "
                                "disk copies its data from the other servers",
                                node.name));
    }
    if (report && report->ready) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is running and has its data, so there is nothing to replace",
                                node.name));
    }
    if (report && report->on_hold) {
        return fail(ErrorKind::refused,
                    fmt::format("{0} is on hold, set by {1}; run `ballast node "
                                "release {0}`, then repeat this command",
                                node.name, report->on_hold->by),
                    "ON_HOLD");
    }
    return {};
}

std::string accepting_command(const std::string& node, const std::vector<std::string>& also_lost) {
    auto command = fmt::format("ballast node replace {} --accept-loss", node);
    for (const auto& other : also_lost) {
        command += " --also-lost " + other;
    }
    return command;
}

// Adds the loss to the details, and then either accepts it in the goal or refuses it.
Result<void> settle_loss(const ActionContext& context, const LostReplicas& lost,
                         const LossConsent& consent, Prepared& prepared) {
    auto& [goal, details, refusal] = prepared;
    const auto& node = goal.nodes.front();
    auto names = partitions_losing_records(lost);
    details.partitions = lost_replicas_page(lost);
    details.loss_id = sha256_hex(join(names, ",") + ";" + std::to_string(lost.alone.size()));
    if (!lost.away.empty()) {
        auto offline = offline_brokers(lost);
        const auto first = join(offline, ", ");
        offline.insert(offline.end(), goal.also_lost.begin(), goal.also_lost.end());
        details.next = fmt::format("start {} first; only if that data is lost too: {}", first,
                                   accepting_command(node, offline));
        return fail(ErrorKind::refused, offline_replicas_text(node, lost));
    }
    if (!consent.is_given) {
        details.next = accepting_command(node, goal.also_lost);
        return fail(
            ErrorKind::refused,
            "records would be lost; restore the broker's disk if you can, or accept the loss");
    }
    if (!consent.loss_id.empty() && *details.loss_id != consent.loss_id) {
        return fail(ErrorKind::refused,
                    fmt::format("the partitions that would lose records have changed since the "
                                "loss was confirmed; run `ballast node replace {}` to review them",
                                node),
                    kLossNotAccepted);
    }
    // With out-of-sync replicas the operation starts, so that it elects them before that refusal.
    if (!lost.alone.empty() && lost.behind.empty() && !context.instances.is_managed()) {
        return fail(ErrorKind::refused, give_up_by_hand(node));
    }
    if (to_json(text_array(names)).size() > kMostAcceptedBytes) {
        return fail(ErrorKind::refused,
                    fmt::format("{} partitions would lose records, and their names do not fit in "
                                "the journal ({} KiB); delete topics that you no longer need, then "
                                "repeat this command",
                                names.size(), kMostAcceptedBytes >> 10U));
    }
    goal.accepted_loss = std::move(names);
    return {};
}

// It is always pending, because the stage reads the result from the quorum's leader. Kafka refuses
// a controller that has not caught up yet.
Result<ActionReport> change_own_vote(const ActionContext& context, const Operation& operation,
                                     const Action& action) {
    constexpr std::chrono::seconds kVoteAnswer{5};
    TRY(const auto node, replaced_node(context, operation.staged->goal));
    const auto* const way = way_to_controller(context.view);
    for (const auto& broker : broker_agents(context.cluster)) {
        if (way != nullptr && broker.name == way->name) {
            const auto sent = run_here(change_vote(*broker.api, {node.id, node.address},
                                                   action.name == kAddOwnVote, kVoteAnswer));
            return ActionReport{.pending = sent ? "the request was sent" : sent.error().message};
        }
    }
    return ActionReport{.pending = "no broker is serving"};
}

}  // namespace

std::vector<ActionRow> replace_actions() {
    return {{kGiveUpPartitions, give_up_partitions}, {kSetMetadataAside, move_metadata_aside},
            {kStartNewBroker, start_broker},         {kAwaitBroker, await_broker},
            {kElectAbandoned, elect_abandoned},      {kAddOwnVote, change_own_vote},
            {kRemoveOwnVote, change_own_vote}};
}

Result<Prepared> prepare(const ActionContext& context, const api::ReplaceNodeRequest& request) {
    constexpr std::size_t kMostAlsoLost = 1000;
    if (*request.accept_loss && request.loss_id.is_null()) {
        return fail(ErrorKind::invalid, "/loss_id: must not be null; give that of the plan");
    }
    LossConsent consent;
    consent.is_given = *request.accept_loss;
    consent.loss_id = *request.loss_id;
    const auto& name = request.node;
    Prepared prepared{.goal = {.nodes = {name}}};
    auto& goal = prepared.goal;
    goal.also_lost = *request.also_lost;
    if (goal.also_lost.size() > kMostAlsoLost) {
        return fail(ErrorKind::invalid,
                    fmt::format("/also_lost: must name at most {} brokers", kMostAlsoLost));
    }
    TRY(const auto node, replaced_node(context, goal));
    goal.role = node.role;
    prepared.details.node = node.name;
    prepared.details.data_loss = false;

    const auto report = ask_replaced(context, node);
    TRY(const bool votes, is_quorum_member(context, node, report));
    // A controller with an empty disk starts by itself and copies the metadata.
    if (votes && report && report->ready) {
        goal.step = kReplaceVote;
        return prepared;
    }
    if (report && report->pid == 0 && !report->on_hold && !has_zookeeper(context.document)) {
        TRY(const bool is_planned,
            plan_metadata_replacement(context, node, votes, consent, prepared));
        if (is_planned) {
            return prepared;
        }
    }
    goal.step = votes ? kReplaceCombined : kReplaceBroker;
    TRY_VOID(check_replaceable(node, report));
    TRY(const auto survey, survey_loss(context, node, goal));
    if (survey.is_registered) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is still registered in the cluster; try again when its session "
                                "has expired, at most 18 s after it stopped",
                                node.name));
    }
    if (survey.lost.empty()) {
        return prepared;
    }
    prepared.details.data_loss = true;
    if (survey.logs_unknown) {
        prepared.details.warning = fmt::format(
            "all disks of {} count as lost, because its agent did not list what is left on them: "
            "{}",
            node.name, survey.logs_unknown->message);
    }
    if (const auto settled = settle_loss(context, survey.lost, consent, prepared); !settled) {
        prepared.refusal = settled.error();
    }
    return prepared;
}

}  // namespace ballast::coordinator
