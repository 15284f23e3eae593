// How a KRaft quorum is recovered after a majority of its voters has lost their disks:
//
// 1. Survey. Every agent reports where its copy of the metadata log ends. The newest copy, by epoch
//    and then by offset, is the source. It also names the voters with their directory IDs.
// 2. Consent. The operator names each lost node and confirms the offset at which the source ends.
// 3. The controllers stop, and the survey is repeated. Any change cancels the recovery.
// 4. One controller receives the source, and appends a segment in a much higher epoch that makes it
//    the only voter (agent/node/metadata_volume.cpp). This is the point of no return.
// 5. The other controllers set their logs aside, fetch the new one, and become voters again.
//
// A failure that this must survive: controllers A, B and C are voters, and the disks of B and C are
// unplugged in epoch 7. A has fetched up to offset 90, and a broker up to 95, so the broker is the
// source although it never voted. A continues at 95 in epoch 1,000,007. A day later, the disks of B
// and C return with offset 99. Their logs still name three voters, of which they are a majority, so
// they would elect a leader and serve a second history. Their agents therefore ask the others for
// the latest recovery before each start, and block a log that has not taken part in it. The gap in
// the epochs covers the elections that B and C may have held without any survivor: no epoch is
// used twice, so no two logs have different records at the same epoch and offset.
#include "coordinator/reconcile/recovery_plan.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <limits>
#include <tuple>
#include <utility>

#include "common/base/collect.hpp"
#include "common/document/members.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/guard/quorum_effects.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/lost_majority.hpp"
#include "coordinator/reconcile/recovery_stages.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::LogPosition;

// Kafka does not promise to accept the forced voter record, so each version must be tried first.
constexpr std::array<std::string_view, 6> kRecoverableVersions{"3.9", "4.0", "4.1",
                                                               "4.2", "4.3", "4.4"};
// The lost voters may have held elections that no survivor saw.
constexpr std::int64_t kRecoveryEpochGap = 1'000'000;
constexpr const char* kHasLeader = "the controller quorum has a leader";

bool has_quorum_leader(const ClusterView& view) {
    return has_fresh_quorum(view) || leading_controller(view) != nullptr;
}

LogPosition end_of_log(const SurveyedLog& node) {
    return node.log ? node.log->end : LogPosition{};
}

bool is_voter_in(const SurveyedLog& node, const agent_api::MetadataLogReport& log) {
    const auto voter = log.voters.find(node.id);
    return node.log && voter != log.voters.end() && node.log->directory == voter->second;
}

bool has_voting_disk(const SurveyedLog& node, const agent_api::MetadataLogReport& newest) {
    return node.log && !node.log->is_empty() && !node.log->is_blocked && is_voter_in(node, newest);
}

// The operator must name a lost node, and a lost broker leaves the ISRs. A node is lost if:
// - its log cannot be read, because that log may be the newest;
// - it is a dedicated controller whose registered disk is gone, empty or blocked;
// - it is a broker whose metadata log is empty, because its partitions may be gone too;
// - it is a broker with a disk that the quorum has since replaced, or one that missed an earlier
//   recovery and is not the newest, because its partitions are outdated.
bool is_lost_node(const SurveyedLog& node, const agent_api::MetadataLogReport& newest) {
    if (!node.log) {
        return true;
    }
    if (!node.is_broker) {
        return newest.voters.contains(node.id) && !has_voting_disk(node, newest);
    }
    // A new disk that only lacks its vote is not a voter in its own log either.
    const bool was_replaced = newest.voters.contains(node.id) && !is_voter_in(node, newest) &&
                              is_voter_in(node, *node.log);
    return node.log->is_empty() || was_replaced ||
           (node.log->is_blocked && node.log->end < newest.end);
}

// A combined node that has lost its partitions cannot start before another broker has a quorum.
bool can_lead_recovery(const SurveyedLog& node, const agent_api::MetadataLogReport& newest) {
    return node.is_controller && node.log && !node.log->directory.empty() &&
           !(node.is_broker && is_lost_node(node, newest));
}

Result<void> check_majority_lost(const LogSurvey& survey,
                                 const agent_api::MetadataLogReport& newest) {
    if (newest.voters.empty()) {
        return fail(ErrorKind::refused,
                    "the metadata log names no voters; a static quorum cannot be recovered",
                    "STATIC_QUORUM");
    }
    auto intact = to_vector_if(
        survey, [&](const auto& node) { return has_voting_disk(node, newest); },
        [](const auto& node) { return node.node; });
    if (2 * intact.size() > newest.voters.size()) {
        return fail(ErrorKind::refused,
                    fmt::format("a majority of the voters still have their disks; start {} instead",
                                fmt::join(intact, ", ")),
                    "MAJORITY_HAS_DISKS");
    }
    return {};
}

}  // namespace

bool is_controller_in(const document::Document& document, const NodeView& node) {
    return has_controller_role(node) && (node.role != Role::kafka || brokers_vote(document));
}

std::vector<std::string> recovered_voters(const Goal& goal, const ClusterView& view,
                                          const document::Document& document) {
    auto voters = goal.nodes;
    std::erase_if(voters, [&](const std::string& name) {
        const auto* const node = find_node(view, name);
        return is_splitting(document) && name != goal.recovery.leader && node != nullptr &&
               node->role == Role::kafka;
    });
    return voters;
}

Result<void> check_recoverable(const ClusterView& view, const document::Document& document) {
    if (has_zookeeper(document) && document.controllers.replicas == 0) {
        return fail(ErrorKind::refused, "this cluster uses ZooKeeper, and has no KRaft quorum",
                    "NOT_KRAFT");
    }
    if (has_zookeeper(document)) {
        return fail(ErrorKind::refused,
                    "the quorum cannot be recovered during a migration to KRaft",
                    "MIGRATION_UNFINISHED");
    }
    if (has_quorum_leader(view)) {
        return fail(
            ErrorKind::refused,
            fmt::format("{}; to replace a controller's disk, run `ballast node replace NODE`",
                        kHasLeader),
            "QUORUM_HAS_LEADER");
    }
    std::vector versions{document.kafka.version};
    std::ranges::transform(view.nodes, std::back_inserter(versions), &NodeView::version);
    for (const auto& version : versions) {
        if (!version.empty() &&
            std::ranges::count(kRecoverableVersions, document::minor_version(version)) == 0) {
            return fail(ErrorKind::refused,
                        fmt::format("the recovery has not been tested with Kafka {}, only with {}",
                                    version, fmt::join(kRecoverableVersions, ", ")),
                        "VERSION_NOT_TESTED");
        }
    }
    return {};
}

Result<Goal> plan_recovery(const LogSurvey& survey) {
    const auto source = std::ranges::max_element(survey, {}, [](const SurveyedLog& node) {
        return std::pair(end_of_log(node), node.is_controller);
    });
    if (source == survey.end() || end_of_log(*source).offset == 0) {
        return fail(ErrorKind::refused, "no node that responds has a copy of the metadata log",
                    "NO_METADATA_LOG");
    }
    const auto& newest = *source->log;
    TRY_VOID(check_majority_lost(survey, newest));
    // During a move to dedicated controllers, some brokers may know only the combined nodes.
    const auto leader = std::ranges::max_element(survey, {}, [&](const SurveyedLog& node) {
        return std::tuple(can_lead_recovery(node, newest), node.is_broker, end_of_log(node));
    });
    if (!can_lead_recovery(*leader, newest)) {
        return fail(ErrorKind::refused,
                    "no controller can take over: that needs a dedicated controller that has been "
                    "started, even with an empty disk, or a combined node that still has its disk",
                    "NO_CONTROLLER");
    }
    Goal goal{.recovery = {.source = source->node,
                           .leader = leader->node,
                           .last_epoch = newest.end.epoch,
                           .end_offset = newest.end.offset}};
    auto highest = newest.end.epoch;
    for (const auto& node : survey) {
        if (is_lost_node(node, newest)) {
            goal.also_lost.push_back(node.node);
        }
        if (node.log && node.is_controller) {
            goal.nodes.push_back(node.node);
        }
        highest = std::max(highest, node.log ? node.log->highest_epoch : 0);
    }
    if (highest > std::numeric_limits<std::int32_t>::max() - 2 * kRecoveryEpochGap) {
        return fail(ErrorKind::refused,
                    fmt::format("the quorum's epoch {} is too high to be raised", highest));
    }
    goal.recovery.new_epoch = highest + kRecoveryEpochGap;
    return goal;
}

guard::Effect loss_of_recovery(const Goal& goal) {
    return effects_of(guard::QuorumRecovery{.lost_nodes = goal.also_lost,
                                            .epoch = goal.recovery.last_epoch,
                                            .offset = goal.recovery.end_offset})
        .front();
}

Result<void> check_recovery_consent(const Goal& goal, const std::vector<std::string>& named,
                                    const std::string& loss_id) {
    for (const auto& name : named) {
        if (std::ranges::count(goal.also_lost, name) == 0) {
            return fail(ErrorKind::refused, name + " is not one of the lost nodes", "NOT_LOST");
        }
    }
    auto unnamed = goal.also_lost;
    std::erase_if(unnamed,
                  [&](const std::string& name) { return std::ranges::count(named, name) > 0; });
    if (!unnamed.empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("the metadata log of {} is missing or unreachable; bring it back, "
                                "or confirm by name that it is permanently lost",
                                fmt::join(unnamed, ", ")),
                    kLostNotNamed);
    }
    auto checked = guard::check_consent({loss_of_recovery(goal)}, {.effects = {loss_id}});
    if (!checked && loss_id.empty()) {
        checked.error().message = "the loss was not confirmed; set loss_id to that of the plan";
    }
    return checked;
}

Result<agent_api::MetadataLogReport> log_of(const LogSurvey& survey, const std::string& node) {
    const auto found = std::ranges::find(survey, node, &SurveyedLog::node);
    if (found == survey.end()) {
        return fail(ErrorKind::not_found, "there is no node " + node);
    }
    return found->log ? found->log : std::unexpected(in_context(found->log.error(), node));
}

Result<std::optional<std::string>> objection_to_recovery(const Goal& goal, const ClusterView& view,
                                                         const LogSurvey& survey) {
    const auto& recovery = goal.recovery;
    TRY(const auto leader, log_of(survey, recovery.leader));
    if (leader.has_joined(recovery.new_epoch)) {
        return std::nullopt;
    }
    if (has_quorum_leader(view)) {
        return kHasLeader;
    }
    auto known = survey;
    for (auto& node : known) {
        // A coordinator that has just started does not know yet which brokers are controllers.
        node.is_controller = std::ranges::count(goal.nodes, node.node) > 0;
        if (!node.log && std::ranges::count(goal.also_lost, node.node) == 0) {
            return std::unexpected(in_context(node.log.error(), node.node));
        }
    }
    const auto now = plan_recovery(known);
    if (!now) {
        return now.error().message;
    }
    // Survivors keep calling elections that nobody wins, so the planned epoch need not be the same.
    // It is enough that half of its gap is left.
    if (loss_of_recovery(*now).id() == loss_of_recovery(goal).id() &&
        now->recovery.source == recovery.source &&
        now->recovery.new_epoch < recovery.new_epoch + kRecoveryEpochGap / 2) {
        return std::nullopt;
    }
    return "the surviving metadata logs have changed since the recovery was confirmed; run "
           "`ballast quorum recover --dry-run` again";
}

LogPosition reported_recovery(const ClusterView& view) {
    LogPosition latest;
    for (const auto& node : view.nodes) {
        latest = std::max(latest, {node.recovery_epoch, node.recovery_offset});
    }
    return latest;
}

bool is_unconfirmed_recovery(const Staged& staged, const ClusterView& view) {
    const auto* const rebuild = staged.find(kRebuildStage);
    return rebuild != nullptr && rebuild->state == StageState::done &&
           std::ranges::none_of(view.nodes, [&](const NodeView& node) {
               return node.metadata_log_empty.has_value() &&
                      std::ranges::count(staged.goal.also_lost, node.name) == 0;
           });
}

}  // namespace ballast::coordinator
