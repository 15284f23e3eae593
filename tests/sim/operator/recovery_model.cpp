// The loss of a KRaft majority, and its recovery. Only metadata logs are lost, and no partitions.
#include <algorithm>

#include "common/document/members.hpp"
#include "coordinator/plan/health/lost_majority.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "coordinator/reconcile/recovery_stages.hpp"
#include "tests/sim/operator/coordinator_model.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

void ClusterModel::replicate_metadata() {
    ++log_end_.offset;
    for (auto& [name, node] : nodes_) {
        if (node.is_up()) {
            node.log = log_end_;
        }
    }
}

// The surviving voters may lag behind the brokers. Dedicated controllers may all be lost.
Result<void> ClusterModel::lose_disks(std::uint64_t choice) {
    const bool is_whole = std::ranges::all_of(nodes_, [&](const auto& entry) {
        return entry.second.runs && entry.second.log.epoch == log_end_.epoch;
    });
    if (quorum_ != Quorum::kraft || !has_majority() || !is_whole || voters_.size() < 3) {
        return fail(ErrorKind::refused, "this cluster could not be recovered");
    }
    const bool loses_all = *voters_.begin() >= 100 && choice % 6 == 5;
    auto place = choice % voters_.size();
    for (auto& [name, node] : nodes_) {
        if (!is_voter(node)) {
            continue;
        }
        if (loses_all || 2 * (place++ % voters_.size()) < voters_.size()) {
            lost_logs_[node.id] = std::exchange(node.log, {});
            node.joined_epoch = 0;
        } else if (choice % 2 == 0 && node.log.offset > 1) {
            --node.log.offset;
        }
    }
    return {};
}

// After a recovery, the agents block them.
Result<void> ClusterModel::return_disks() {
    if (!has_lost_disks()) {
        return fail(ErrorKind::refused, "no disk can return");
    }
    for (auto& [name, node] : nodes_) {
        if (const auto lost = lost_logs_.extract(node.id)) {
            node.log = lost.mapped();
        }
    }
    return {};
}

LogSurvey ClusterModel::survey_logs() const {
    const auto seen = view();
    LogSurvey survey;
    for (const auto& member : seen.nodes) {
        const auto& node = nodes_.at(member.name);
        Result<agent_api::MetadataLogReport> log = agent_api::MetadataLogReport{
            .directory = lost_logs_.contains(node.id) ? "new" : "registered",
            .end = node.log,
            .highest_epoch = node.log.epoch,
            .joined_epoch = node.joined_epoch};
        for (const int id : voters_) {
            log->voters[id] = "registered";
        }
        survey.push_back(
            {.node = member.name,
             .id = node.id,
             .is_broker = node.role == Role::kafka,
             .is_controller = is_controller_in(files_.document, member),
             .log = node.runs ? log : fail(ErrorKind::unreachable, "connection refused")});
    }
    return survey;
}

void ClusterModel::set_stopped(const std::string& name, bool is_stopped) {
    check_not_replaced();
    auto& node = nodes_.at(name);
    if (std::exchange(node.is_stopped, is_stopped) && !is_stopped) {
        require(node.log.offset == 0 || node.log.epoch == log_end_.epoch, "one_quorum",
                name + " started with a log from before the recovery");
        start_jvm(node);
    }
}

void ClusterModel::install_log(const RecoveryGoal& recovery) {
    auto& leader = nodes_.at(recovery.leader);
    require(has_lost_disks(), "one_quorum", "a quorum that has its disks was recovered");
    for (const auto& [name, node] : nodes_) {
        require(node.log <= nodes_.at(recovery.source).log, "newest_log",
                name + " has a newer log");
        require(!is_voter(node) || node.is_stopped, "one_quorum", name + " still runs as a voter");
    }
    log_end_ = {.epoch = recovery.new_epoch, .offset = recovery.end_offset + 1};
    leader.log = log_end_;
    voters_ = {leader.id};
    lost_logs_.clear();
}

void ClusterModel::reset_log(const std::string& name) {
    auto& node = nodes_.at(name);
    node.log = {};
    node.joined_epoch = log_end_.epoch;
}

void ClusterModel::restart_stranded_brokers(const std::vector<std::string>& voters) {
    for (auto& [name, node] : nodes_) {
        if (node.runs && !node.is_stopped && std::ranges::none_of(voters, [&](const auto& voter) {
                return std::ranges::count(node.bootstrap, nodes_.at(voter).id) > 0;
            })) {
            node.controllers = configured_controllers();
            start_jvm(node);
        }
    }
}

Result<void> CoordinatorModel::recover_quorum() {
    TRY_VOID(check_recoverable(current_view(), cluster_.document()));
    const auto survey = cluster_.survey_logs();
    for (const auto& node : survey) {
        TRY_VOID(log_of(survey, node.node));  // This operator declares no silent node lost.
    }
    TRY(auto goal, plan_recovery(survey));
    return begin({.work = {.kind = OperationKind::recover_quorum},
                  .staged = plan_stages(OperationKind::recover_quorum, std::move(goal))});
}

Result<void> CoordinatorModel::restore_votes() {
    const auto view = current_view();
    OperationRequest request{.work = {.kind = OperationKind::add_votes}};
    for (const auto& node : view.nodes) {
        if (node.role == Role::kafka && should_vote(view, node) &&
            !cluster_.voters().contains(node.id)) {
            request.work.options.nodes.push_back(node.name);
        }
    }
    return request.work.options.nodes.empty() ? fail(ErrorKind::refused, "all of them are voters")
                                              : begin(std::move(request));
}

Result<ActionReport> CoordinatorModel::act_on_recovery(const Goal& goal, std::string_view action) {
    if (action == kFindStrandedBrokers) {  // The operator follows the advice at once.
        cluster_.restart_stranded_brokers(
            recovered_voters(goal, current_view(), cluster_.document()));
        return ActionReport{};
    }
    const auto survey = cluster_.survey_logs();
    TRY(const auto leader, log_of(survey, goal.recovery.leader));
    const bool is_installed = leader.has_joined(goal.recovery.new_epoch);
    if (action == kCheckRecovery || action == kInstallMetadataLog) {
        TRY(const auto objection, objection_to_recovery(goal, current_view(), survey));
        if (objection) {
            return ActionReport{.items = {*objection}};
        }
        if (action == kInstallMetadataLog && !is_installed) {
            cluster_.install_log(goal.recovery);
        }
        return ActionReport{};
    }
    if (action == kJoinRecovery && !is_installed) {
        return ActionReport{.items = {"the log is not installed"}};
    }
    for (const auto& name : goal.nodes) {
        TRY(const auto log, log_of(survey, name));
        if (action != kJoinRecovery) {
            cluster_.set_stopped(name, action == kStopControllers);
        } else if (!log.has_joined(goal.recovery.new_epoch) &&
                   setting_.plant != Plant::old_logs_kept) {
            cluster_.reset_log(name);
        }
        crash_point();
    }
    return ActionReport{};
}

}  // namespace ballast::sim::operators
