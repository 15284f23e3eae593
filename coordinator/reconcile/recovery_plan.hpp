// Decides whether a KRaft quorum may be recovered, and from which copy of the metadata log. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/agent_api/quorum_recovery.hpp"
#include "common/document/document.hpp"
#include "coordinator/guard/effect.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/journal/staged.hpp"

namespace ballast::coordinator {

// The recovery is possible, but the request does not name all lost nodes.
inline constexpr const char* kLostNotNamed = "LOST_NODES_NOT_NAMED";

struct SurveyedLog {
    std::string node;
    int id = 0;
    bool is_broker = false;
    bool is_controller = false;
    Result<agent_api::MetadataLogReport> log = {};
};
using LogSurvey = std::vector<SurveyedLog>;

// Whether the node takes part in a recovery as a controller. During a move to dedicated
// controllers, brokers do until that move has removed their votes.
bool is_controller_in(const document::Document& document, const NodeView& node);
// The controllers that are voters after the recovery. During such a move, only a broker that leads
// the recovery is among them, because the others are about to lose the controller role.
std::vector<std::string> recovered_voters(const Goal& goal, const ClusterView& view,
                                          const document::Document& document);

// The refusals that need no look at the disks. Errors: refused.
Result<void> check_recoverable(const ClusterView& view, const document::Document& document);
// The goal's `also_lost` are the nodes that the operator must name. Errors: refused.
Result<Goal> plan_recovery(const LogSurvey& survey);

guard::Effect loss_of_recovery(const Goal& goal);
// Errors: refused (LOST_NODES_NOT_NAMED, NOT_LOST, NOT_CONFIRMED).
Result<void> check_recovery_consent(const Goal& goal, const std::vector<std::string>& named,
                                    const std::string& loss_id);

// Errors: not_found, and why the node's log is not known.
Result<agent_api::MetadataLogReport> log_of(const LogSurvey& survey, const std::string& node);
// Why an accepted recovery must not go on, if it must not. Errors: a node that it needs did not
// answer.
Result<std::optional<std::string>> objection_to_recovery(const Goal& goal, const ClusterView& view,
                                                         const LogSurvey& survey);

// The latest recovery that an agent has reported.
agent_api::LogPosition reported_recovery(const ClusterView& view);
// Whether this operation has rebuilt the quorum, and none of its survivors has been heard since the
// coordinator started.
bool is_unconfirmed_recovery(const Staged& staged, const ClusterView& view);

}  // namespace ballast::coordinator
