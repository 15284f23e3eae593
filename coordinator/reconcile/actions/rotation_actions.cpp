// Runs admin/certificates/rotation.hpp for the stages of a certificate or CA rotation.
#include <fmt/format.h>
#include <json/json.h>

#include <utility>

#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/certificates/rotation.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/rotation_stages.hpp"

namespace ballast::coordinator {
namespace {

Rotation rotation_of(const Goal& goal) {
    return {.step = parse_authority_step(goal.step), .nodes = goal.nodes, .policy = goal.policy};
}

// Each item is "NODE KEY PORT...", where KEY is "-" if it is not known.
RotationBaseline journaled_baseline(const Operation& operation) {
    RotationBaseline baseline;
    for (const auto& item : operation.staged->find(kInspectCertificatesStage)->items) {
        const auto fields = split(item, ' ');
        if (fields.size() >= 2) {
            baseline[std::string(fields[0])] = {
                .key = fields[1] == "-" ? std::string() : std::string(fields[1]),
                .ports = std::vector<std::string>(fields.begin() + 2, fields.end())};
        }
    }
    return baseline;
}

Result<ActionReport> read_certificates(const ActionContext& context, const Operation& operation,
                                       const Action& /*action*/) {
    TRY(const auto baseline, read_baseline(context.cluster, rotation_of(operation.staged->goal)));
    ActionReport report;
    std::vector<std::string> down;
    for (const auto& [name, node] : baseline) {
        std::vector<std::string> fields{name, node.key.empty() ? "-" : node.key};
        fields.insert(fields.end(), node.ports.begin(), node.ports.end());
        report.items.push_back(join(fields, " "));
        if (node.ports.empty()) {
            down.push_back(name);
        }
    }
    if (!down.empty()) {
        report.notes.push_back(fmt::format(
            "these nodes do not answer and get the change when {}: {}",
            runs_in_pods(context.cluster.folder) ? "you delete their pods" : "they are back",
            join(down, ", ")));
    }
    return report;
}

Result<ActionReport> report_issued(const Result<int>& issued) {
    TRY(const int count, issued);
    return ActionReport{.items = {std::to_string(count)}};
}

Result<ActionReport> leave_old_ca(const ActionContext& context, const Operation& /*operation*/,
                                  const Action& /*action*/) {
    return report_issued(leave_old_authority(context.cluster));
}

Result<ActionReport> rotate_certificate_files(const ActionContext& context,
                                              const Operation& operation,
                                              const Action& /*action*/) {
    return report_issued(rotate_files(context.cluster, rotation_of(operation.staged->goal),
                                      journaled_baseline(operation)));
}

Result<ActionReport> complete_certificate_files(const ActionContext& context,
                                                const Operation& /*operation*/,
                                                const Action& /*action*/) {
    return report_issued(complete_files(context.cluster));
}

// A rolling restart refuses nodes whose agents do not answer.
Result<ActionReport> find_pods_to_replace(const ActionContext& context, const Operation& operation,
                                          const Action& /*action*/) {
    ActionReport report;
    if (runs_in_pods(context.cluster.folder)) {
        for (const auto& [name, node] : journaled_baseline(operation)) {
            if (!node.ports.empty()) {
                report.items.push_back(name);
            }
        }
    }
    return report;
}

Result<ActionReport> await_ports(const ActionContext& context, const Operation& operation,
                                 const Action& action) {
    TRY(const auto progress, rotation_progress(context.cluster, rotation_of(operation.staged->goal),
                                               journaled_baseline(operation)));
    if (!progress.outdated.empty()) {
        return ActionReport{.pending = "these nodes have not loaded the change yet: " +
                                       join(progress.outdated, ", ")};
    }
    if (progress.silent.empty()) {
        return ActionReport{};
    }
    const auto silent =
        "a port of these nodes has stopped answering: " + join(progress.silent, ", ");
    return action.name == kAwaitAllPorts ? ActionReport{.pending = silent}
                                         : ActionReport{.notes = {silent}};
}

// Refuses before any certificate changes if only a consent to downtime can get the pods replaced.
Result<void> check_pods_can_be_replaced(const ActionContext& context, const Goal& goal) {
    if (!runs_in_pods(context.cluster.folder)) {
        return {};
    }
    const RollOptions roll{.nodes = goal.nodes, .policy = goal.policy};
    const auto refused = plan_roll(context.view, roll).refused;
    if (refused.empty() || !plan_roll(context.view, with_consent(roll)).refused.empty()) {
        return {};
    }
    return std::unexpected(
        lifted_by({ErrorKind::refused,
                   "nothing was changed, because the rotation replaces the pods, and " +
                       refused.front().message,
                   "NOT_SAFE"},
                  Risk::unavailable));
}

Result<Prepared> checked_rotation(const ActionContext& context, Goal goal) {
    const auto& folder = context.cluster.folder;
    TRY_VOID(signing_authority(folder));
    if (is_host_installation(folder) && !context.instances.is_managed()) {
        return fail(ErrorKind::refused,
                    "cannot send new certificates to hosts that have not joined the cluster; run "
                    "`ballast join` on each host first",
                    "HOSTS_NOT_JOINED");
    }
    TRY_VOID(check_pods_can_be_replaced(context, goal));
    const auto checked = check_rotation(context.cluster, rotation_of(goal));
    if (!checked && checked.error().kind != ErrorKind::refused) {
        return std::unexpected(checked.error());
    }
    return Prepared{.goal = std::move(goal),
                    .refusal = checked ? std::nullopt : std::optional(checked.error())};
}

}  // namespace

std::vector<ActionRow> rotation_actions() {
    return {
        {kReadCertificates, read_certificates},     {kLeaveOldCa, leave_old_ca},
        {kRotateFiles, rotate_certificate_files},   {kCompleteFiles, complete_certificate_files},
        {kFindPodsToReplace, find_pods_to_replace}, {kAwaitAllPorts, await_ports},
        {kAwaitAnsweringPorts, await_ports}};
}

Result<Prepared> prepare(const ActionContext& context,
                         const api::RotateCertificatesRequest& request) {
    Goal goal;
    goal.policy = context.policy;
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, *request.nodes));
    goal.nodes = to_vector(nodes, &NodeIdentity::name);
    return checked_rotation(context, std::move(goal));
}

Result<Prepared> prepare(const ActionContext& context, const api::RotateCaRequest& request) {
    Goal goal;
    goal.step = to_string(next_authority_step(context.cluster.folder));
    goal.policy = context.policy;
    const auto expected = request.step.optional().value_or(goal.step);
    if (expected != goal.step) {
        return fail(ErrorKind::refused,
                    fmt::format("the next step of the CA rotation is {}, not {}; `ballast "
                                "operations list` shows the steps that were taken",
                                goal.step, expected),
                    "WRONG_STEP");
    }
    return checked_rotation(context, std::move(goal));
}

}  // namespace ballast::coordinator
