#include "coordinator/reconcile/actions/metadata_replacement.hpp"

#include <json/value.h>

#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/agent_api/damaged_copies.hpp"
#include "common/agent_api/quorum_recovery.hpp"
#include "common/base/json.hpp"
#include "common/http/target.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/guard/quorum_effects.hpp"
#include "coordinator/reconcile/recovery_plan.hpp"
#include "coordinator/reconcile/replace_stages.hpp"

namespace ballast::coordinator {
namespace {

Result<Json::Value> ask_metadata_damage(const ActionContext& context, const NodeIdentity& node,
                                        http::ClientRequest request) {
    constexpr std::chrono::seconds kChecksLog{20};
    const auto latest = reported_recovery(context.view);
    request.target = http::make_target(
        agent_api::kMetadataDamagePath,
        {{"epoch", std::to_string(latest.epoch)}, {"offset", std::to_string(latest.offset)}});
    const auto answers = agent_api::ask_all(context.cluster.agents, {node}, request, kChecksLog);
    TRY(const auto body, answers.front());
    return parse_json(body);
}

Result<void> check_metadata_can_be_copied(const ClusterView& view, const std::string& problem,
                                          bool votes) {
    if (can_copy_metadata(view, votes)) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        problem + ", but " +
            (view.nodes.empty()
                 ? "only the coordinator can replace a metadata log; start it, and repeat this "
                   "command"
                 : "no leader of the controller quorum is known from which to copy the metadata; "
                   "start the other "
                   "nodes, or run `ballast quorum recover` if most voters are lost or damaged"),
        "NOT_SAFE");
}

void settle_newer_records(const LossConsent& consent, Prepared& prepared) {
    auto& [goal, details, refusal] = prepared;
    const auto& node = goal.nodes.front();
    const auto effects =
        effects_of(guard::ReturnAfterRecovery{.node = node, .epoch = goal.recovery.new_epoch});
    const auto& loss = effects.front();
    details.data_loss = true;
    details.loss = loss.message;
    details.loss_id = loss.id();
    guard::Consent given{.loss = consent.is_given && consent.loss_id.empty()};
    if (consent.is_given && !consent.loss_id.empty()) {
        given.effects = {consent.loss_id};
    }
    if (const auto checked = guard::check_consent(effects, given); !checked) {
        details.next = agent_api::missed_recovery_remedy(node, true);
        refusal = consent.is_given
                      ? checked.error()
                      : Error{ErrorKind::refused, "records may be lost, and that was not accepted",
                              kLossNotAccepted};
    }
}

}  // namespace

Result<bool> plan_metadata_replacement(const ActionContext& context, const NodeIdentity& node,
                                       bool votes, const LossConsent& consent, Prepared& prepared) {
    const auto found = ask_metadata_damage(context, node, {}).value_or(Json::objectValue);
    TRY(const auto file, JsonView(found).string_or("file", ""));
    const auto missed = agent_api::read_log_position(found["missed_recovery"]);
    if (file.empty() && !missed) {
        return false;
    }
    TRY_VOID(check_metadata_can_be_copied(
        context.view,
        missed ? node.name + " has missed a quorum recovery" : file + " is damaged or outdated",
        votes));
    prepared.goal.step = votes ? kReplaceVoterMetadata : kReplaceMetadata;
    if (missed) {
        prepared.goal.recovery = {.end_offset = missed->offset, .new_epoch = missed->epoch};
        if (node.role == Role::kafka) {
            settle_newer_records(consent, prepared);
        }
    }
    return true;
}

Result<ActionReport> move_metadata_aside(const ActionContext& context, const Operation& operation,
                                         const Action& /*action*/) {
    const auto& goal = operation.staged->goal;
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, {goal.nodes.front()}));
    Json::Value body = Json::objectValue;
    if (goal.recovery.new_epoch > 0) {
        body["missed_recovery"] = to_json_value(
            agent_api::LogPosition{goal.recovery.new_epoch, goal.recovery.end_offset});
    }
    TRY_VOID(
        ask_metadata_damage(context, nodes.front(), {.method = "POST", .body = to_json(body)}));
    return ActionReport{
        .notes = {"The old metadata log is kept in quorum-recovery/ on the node's volume."}};
}

}  // namespace ballast::coordinator
