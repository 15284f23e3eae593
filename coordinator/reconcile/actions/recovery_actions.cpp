// Surveys the copies of the metadata log, and has the agents continue with the newest one.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/agent_api/stop_purpose.hpp"
#include "common/agent_api/symptoms.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/http/target.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/operations/order.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/recovery_plan.hpp"
#include "coordinator/reconcile/recovery_stages.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::MetadataLogReport;

constexpr std::chrono::seconds kReadsMetadataLog{20};
constexpr std::chrono::seconds kCopiesAtOnce{10};

Result<std::string> ask_recovering_node(const ActionContext& context, const std::string& name,
                                        const http::ClientRequest& request) {
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, {name}));
    auto answers = agent_api::ask_all(context.cluster.agents, nodes, request, kReadsMetadataLog);
    return in_context(std::move(answers.front()), name);
}

// A host that is switched off must not cost each survey the time that a large log may take.
LogSurvey survey_metadata_logs(const ActionContext& context) {
    const auto& nodes = context.cluster.nodes;
    const auto answers = agent_api::ask_each<std::string>(
        context.cluster.agents, nodes, [&](agent_api::Agent& agent, std::size_t i) {
            const auto* const seen = find_node(context.view, nodes[i].name);
            const bool responds = seen != nullptr && is_fresh(context.view, seen->heard);
            return agent.ask({.target = agent_api::kMetadataLogPath},
                             responds ? kReadsMetadataLog : agent_api::kAnswerLimit);
        });
    LogSurvey survey;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        const auto* const seen = find_node(context.view, nodes[i].name);
        survey.push_back(
            {.node = nodes[i].name,
             .id = nodes[i].id,
             .is_broker = nodes[i].role == Role::kafka,
             .is_controller = seen != nullptr && is_controller_in(context.document, *seen),
             .log = answers[i] ? agent_api::read_metadata_log_report(*answers[i])
                               : std::unexpected(answers[i].error())});
    }
    return survey;
}

std::string lost_broker_list(const ActionContext& context, const Goal& goal) {
    std::vector<std::string> ids;
    for (const auto& node : context.cluster.nodes) {
        if (node.role == Role::kafka && std::ranges::count(goal.also_lost, node.name) > 0) {
            ids.push_back(std::to_string(node.id));
        }
    }
    return join(ids, ",");
}

http::ClientRequest recovery_request(const ActionContext& context, const Goal& goal,
                                     const char* part) {
    auto body =
        to_json_value(agent_api::LogPosition{goal.recovery.new_epoch, goal.recovery.end_offset});
    body["part"] = part;
    body["last_epoch"] = Json::Int64{goal.recovery.last_epoch};
    body["lost"] = lost_broker_list(context, goal);
    return {.method = "POST", .target = agent_api::kQuorumRecoveryPath, .body = to_json(body)};
}

Result<void> order_controller(const agent_api::Agents& agents, const NodeIdentity& node,
                              const agent_api::Command& command) {
    const auto answers = agent_api::give_orders(agents, {{.node = node, .command = command}});
    TRY_VOID(in_context(answers.front(), node.name));
    return {};
}

// Without a quorum, a JVM may never finish its shutdown. A broker gets time to close its logs.
Result<bool> stop_controller(const ActionContext& context, const std::string& name) {
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, {name}));
    TRY(const auto report, std::move(agent_api::ask_nodes(context.cluster.agents, nodes).front()));
    if (!report.run_wanted()) {
        return report.state == node_state::kStopped;
    }
    auto command = agent_api::make_command(agent_api::Verb::stop, agent_api::kRecoveryReason);
    command.stopped_for = agent_api::kForQuorumRecovery;
    command.force_after =
        std::chrono::seconds{nodes.front().role == Role::kafka && report.ready ? 180 : 15};
    command.epoch = std::max<std::uint64_t>(report.epoch, 1);
    command.expires = SystemClock().wall() + kOrderLife;
    TRY_VOID(order_controller(context.cluster.agents, nodes.front(), command));
    return false;
}

Result<ActionReport> stop_controllers(const ActionContext& context, const Operation& /*operation*/,
                                      const Action& action) {
    ActionReport report;
    for (const auto& name : action.nodes) {
        TRY(const bool is_stopped, stop_controller(context, name));
        if (!is_stopped) {
            report.pending = name + " is still running";
        }
    }
    return report;
}

// An agent lets only an operator start a stopped node.
Result<void> start_controller(const ActionContext& context, const NodeIdentity& node) {
    auto agents = agents_of(context.cluster.folder);
    if (!agents) {
        agents = agents_as_temporary_operator(context.cluster.folder);
    }
    if (!agents) {
        return fail(ErrorKind::refused,
                    fmt::format("the coordinator lacks the CA key, so run `ballast node start {}`",
                                node.name),
                    kPlatformBusy);
    }
    const auto order = [&](agent_api::Verb verb) {
        return order_controller(*agents, node,
                                agent_api::make_command(verb, agent_api::kRecoveryReason));
    };
    auto started = order(agent_api::Verb::start);
    if (started || started.error().code != "OPERATION_OWNS_NODE") {
        return started;
    }
    // That restart could not finish without a quorum, and its operation has ended.
    TRY_VOID(order(agent_api::Verb::release));
    return order(agent_api::Verb::start);
}

// One controller that fails must not keep the others down.
Result<ActionReport> start_controllers(const ActionContext& context, const Operation& /*operation*/,
                                       const Action& action) {
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, action.nodes));
    const auto reports = agent_api::ask_nodes(context.cluster.agents, nodes);
    Result<ActionReport> outcome;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (!reports[i]) {
            outcome = std::unexpected(in_context(reports[i].error(), nodes[i].name));
        } else if (!reports[i]->run_wanted() &&
                   (action.name == kStartControllers ||
                    stop_purpose(*reports[i]) == agent_api::kForQuorumRecovery)) {
            if (const auto started = start_controller(context, nodes[i]); !started) {
                outcome = std::unexpected(started.error());
            }
        }
    }
    return outcome;
}

Result<ActionReport> check_recovery(const ActionContext& context, const Operation& operation,
                                    const Action& /*action*/) {
    TRY(auto objection,
        objection_to_recovery(operation.staged->goal, context.view, survey_metadata_logs(context)));
    return objection ? ActionReport{.items = {*std::move(objection)}} : ActionReport{};
}

// Returns the number of bytes that it has copied, which is 0 once the copy is complete.
Result<std::int64_t> copy_metadata_log(const ActionContext& context, const RecoveryGoal& recovery,
                                       const MetadataLogReport& source, MetadataLogReport target) {
    const auto until = SystemClock().steady() + kCopiesAtOnce;
    std::int64_t copied = 0;
    for (const auto& [file, size] : source.files) {
        for (auto at = target.received[file];
             at < size && (copied == 0 || SystemClock().steady() < until);) {
            const auto path =
                http::make_target(fmt::format("{}/{}", agent_api::kMetadataLogPath, file),
                                  {{"at", std::to_string(at)}});
            TRY(auto piece, ask_recovering_node(context, recovery.source, {.target = path}));
            piece.resize(std::min(piece.size(), static_cast<std::size_t>(size - at)));
            if (piece.empty()) {
                return fail(ErrorKind::io,
                            fmt::format("{} sent no data for {}", recovery.source, file));
            }
            at += std::ssize(piece);
            copied += std::ssize(piece);
            TRY_VOID(ask_recovering_node(context, recovery.leader,
                                         {.method = "PUT",
                                          .target = path,
                                          .body = std::move(piece),
                                          .content_type = agent_api::kMetadataPieceType}));
        }
    }
    return copied;
}

// The call that installs the log copies nothing, so its check of the disks is fresh.
Result<ActionReport> install_metadata_log(const ActionContext& context, const Operation& operation,
                                          const Action& /*action*/) {
    const auto& goal = operation.staged->goal;
    const auto survey = survey_metadata_logs(context);
    TRY(auto objection, objection_to_recovery(goal, context.view, survey));
    if (objection) {
        return ActionReport{.items = {*std::move(objection)}};
    }
    TRY(auto target, log_of(survey, goal.recovery.leader));
    if (target.has_joined(goal.recovery.new_epoch)) {
        return ActionReport{};
    }
    TRY(const auto source, log_of(survey, goal.recovery.source));
    TRY(const auto copied, copy_metadata_log(context, goal.recovery, source, std::move(target)));
    if (copied > 0) {
        return ActionReport{.pending = fmt::format("copied another {} bytes", copied)};
    }
    TRY_VOID(ask_recovering_node(context, goal.recovery.leader,
                                 recovery_request(context, goal, agent_api::kLeadsRecovery)));
    return ActionReport{};
}

// A running JVM would join the new quorum without the check that precedes a start.
Result<void> stop_lost_node(const ActionContext& context, const std::string& name,
                            ActionReport& report) {
    if (const auto* const seen = find_node(context.view, name);
        seen != nullptr && seen->pid != 0 && is_fresh(context.view, seen->heard)) {
        TRY(const bool is_stopped, stop_controller(context, name));
        if (!is_stopped) {
            report.pending = name + " counts as lost, but still runs with its old disk";
        }
    }
    return {};
}

// Only a surviving controller must take part now. Any other node also asks before its next start.
Result<void> join_one_node(const ActionContext& context, const Goal& goal, const SurveyedLog& node,
                           ActionReport& report) {
    const bool is_lost = std::ranges::count(goal.also_lost, node.node) > 0;
    if (!is_lost && std::ranges::count(goal.nodes, node.node) > 0) {
        TRY(const bool is_stopped, stop_controller(context, node.node));
        if (!is_stopped) {
            report.pending = node.node + " is still running";
            return {};
        }
        TRY_VOID(ask_recovering_node(
            context, node.node, recovery_request(context, goal, agent_api::kResetsForRecovery)));
    } else if (!is_lost || (node.log->files.empty() && !node.log->has_partitions)) {
        (void)ask_recovering_node(context, node.node,
                                  recovery_request(context, goal, agent_api::kFollowsRecovery));
    } else {
        return stop_lost_node(context, node.node, report);
    }
    return {};
}

Result<ActionReport> join_recovery(const ActionContext& context, const Operation& operation,
                                   const Action& action) {
    const auto& goal = operation.staged->goal;
    const auto survey = survey_metadata_logs(context);
    TRY(const auto leader, log_of(survey, goal.recovery.leader));
    if (!leader.has_joined(goal.recovery.new_epoch)) {
        return ActionReport{
            .items = {goal.recovery.leader + " no longer has the recovered metadata log"}};
    }
    ActionReport report;
    for (const auto& node : survey) {
        if (node.log && !node.log->has_joined(goal.recovery.new_epoch)) {
            TRY_VOID(join_one_node(context, goal, node, report));
        } else if (!node.log && std::ranges::count(goal.also_lost, node.node) > 0) {
            TRY_VOID(stop_lost_node(context, node.node, report));
        }
    }
    for (const auto& name : action.nodes) {
        if (operation.state != OperationState::cancelling &&
            std::ranges::count(goal.also_lost, name) == 0) {
            TRY_VOID(log_of(survey, name));
        }
    }
    return report;
}

// A broker asks only the bootstrap servers of its last start for the leader.
Result<ActionReport> find_stranded_brokers(const ActionContext& context, const Operation& operation,
                                           const Action& /*action*/) {
    const auto& goal = operation.staged->goal;
    TRY(const auto voters, choose_nodes(context.cluster.nodes,
                                        recovered_voters(goal, context.view, context.document)));
    auto brokers = context.cluster.nodes;
    std::erase_if(brokers, [&](const NodeIdentity& node) {
        const auto* const seen = find_node(context.view, node.name);
        return node.role != Role::kafka || seen == nullptr || seen->pid == 0 ||
               !is_fresh(context.view, seen->heard);
    });
    const auto lists = read_from_brokers(context, brokers, "controller.quorum.bootstrap.servers");
    std::vector<std::string> stranded;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        const auto list = "," + lists[i].value_or("");
        if (lists[i] && std::ranges::none_of(voters, [&](const NodeIdentity& voter) {
                return list.contains("," + voter.address + ":") ||
                       list.contains("[" + voter.address + "]");
            })) {
            stranded.push_back(brokers[i].name);
        }
    }
    return ActionReport{
        .pending = stranded.empty()
                       ? ""
                       : fmt::format("these brokers know none of the surviving controllers; "
                                     "run `ballast node restart {} --force --force-after 30s`",
                                     join(stranded, " "))};
}

std::vector<api::MetadataCopy> describe_copies(const LogSurvey& survey) {
    std::vector<api::MetadataCopy> copies;
    for (const auto& node : survey) {
        auto& copy = copies.emplace_back(api::MetadataCopy{.node = node.node});
        if (!node.log) {
            copy.problem = node.log.error().message;
            continue;
        }
        copy.epoch = node.log->end.epoch;
        copy.offset = node.log->end.offset;
        copy.directory = node.log->directory;
        if (!node.log->is_empty()) {
            copy.last_write =
                to_rfc3339(WallTime(std::chrono::milliseconds{node.log->last_write_ms}));
        }
    }
    return copies;
}

Result<void> check_surveyed_nodes(const ClusterView& view, const LogSurvey& survey) {
    for (const auto& node : survey) {
        const auto* const seen = find_node(view, node.node);
        const bool is_heard = seen != nullptr && is_fresh(view, seen->heard);
        if (node.log && !is_heard) {
            return fail(ErrorKind::refused, "the state of " + node.node + " is not known yet",
                        "NOT_KNOWN");
        }
        if (!node.log && is_heard && !seen->incarnation.empty()) {
            return fail(ErrorKind::refused,
                        fmt::format("{0} is running, but its metadata log could not be read; try "
                                    "again, or run `ballast node stop {0}` if its disk has failed",
                                    node.node),
                        "NODE_RUNNING");
        }
        if (node.log && node.is_controller && is_heard && seen->on_hold) {
            return fail(
                ErrorKind::refused,
                fmt::format("{0} is on hold; run `ballast node release {0}` first", node.node),
                "ON_HOLD");
        }
    }
    return {};
}

// The leader announces the controller listener of its own configuration, which can be that of the
// host's first installation if its directory was lost.
Result<void> check_leader_listener(const ActionContext& context, const std::string& leader) {
    const auto* const seen = find_node(context.view, leader);
    const auto& security = context.document.security;
    const int used = seen != nullptr && seen->symptoms && seen->symptoms->controller_ports
                         ? seen->symptoms->controller_ports->used
                         : 0;
    if (used == 0 || used == security.controller_port || security.replication_moves) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("{} has an old configuration with the controller port {} instead of "
                            "{}; install its host's current bundle, and give it an empty directory",
                            leader, used, security.controller_port),
                "NO_CONTROLLER");
}

Result<void> describe_recovery(const ActionContext& context, Prepared& prepared) {
    auto& [goal, details, refusal] = prepared;
    const auto survey = survey_metadata_logs(context);
    details.copies = to_vector(describe_copies(survey), api::write<api::MetadataCopy>);
    TRY_VOID(check_surveyed_nodes(context.view, survey));
    TRY(goal, plan_recovery(survey));
    TRY_VOID(check_leader_listener(context, goal.recovery.leader));
    TRY(const auto answer, ask_recovering_node(context, goal.recovery.source,
                                               {.target = http::make_target(
                                                    agent_api::kMetadataLogPath,
                                                    {{"lost", lost_broker_list(context, goal)}})}));
    TRY(const auto source, agent_api::read_metadata_log_report(answer));
    const auto loss = loss_of_recovery(goal);
    details.source = goal.recovery.source;
    details.leader = goal.recovery.leader;
    details.lost = goal.also_lost;
    details.loss = loss.message;
    details.loss_id = loss.id();
    details.out_of_sync = source.out_of_sync;
    details.without_replica = source.without_replica;
    return {};
}

}  // namespace

std::vector<ActionRow> recovery_actions() {
    return {{kCheckRecovery, check_recovery},
            {kStopControllers, stop_controllers},
            {kInstallMetadataLog, install_metadata_log},
            {kJoinRecovery, join_recovery},
            {kFindStrandedBrokers, find_stranded_brokers},
            {kStartControllers, start_controllers},
            {kResumeControllers, start_controllers}};
}

Result<Prepared> prepare(const ActionContext& context, const api::RecoverQuorumRequest& request) {
    const auto named = *request.lost;
    const auto loss_id = *request.loss_id;
    TRY_VOID(check_recoverable(context.view, context.document));
    Prepared prepared;
    auto checked = describe_recovery(context, prepared);
    if (checked) {
        checked = check_recovery_consent(prepared.goal, named, loss_id);
    }
    if (!checked) {
        prepared.refusal = checked.error();
    }
    return prepared;
}

}  // namespace ballast::coordinator
