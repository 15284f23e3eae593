#include "coordinator/reconcile/actions/action.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace ballast::coordinator {

Result<ActionContext> make_action_context(const AdminCluster& cluster, NodePlatform& platform,
                                          const ClusterView& view) {
    TRY(auto document, cluster.document());
    TRY(auto instances, platform.observe());
    return ActionContext{cluster, platform, view, std::move(document), std::move(instances)};
}

Result<ActionReport> run_action(const ActionContext& context, const Operation& operation,
                                const Action& action) {
    for (const auto subject :
         {member_actions, cordon_actions, ensemble_actions, finalize_actions, replace_actions,
          rotation_actions, password_actions, log_dir_actions}) {
        const auto rows = subject();
        if (const auto row = std::ranges::find(rows, action.name, &ActionRow::name);
            row != rows.end()) {
            auto report = row->run(context, operation, action);
            if (!report && report.error().code == kPlatformBusy) {
                return ActionReport{.pending = report.error().message};
            }
            return report;
        }
    }
    return fail(ErrorKind::internal, fmt::format("there is no action {}", action.name));
}

Result<PreparedGoal> prepare_goal(OperationKind kind, const ActionContext& context,
                                  const Json::Value& request) {
    using Row = std::pair<OperationKind, decltype(&prepare_scale)>;
    constexpr std::array<Row, 8> kRows{{
        {OperationKind::scale, prepare_scale},
        {OperationKind::kraft_migration, prepare_migration},
        {OperationKind::finalize_upgrade, prepare_finalize},
        {OperationKind::replace_node, prepare_replace},
        {OperationKind::rotate_certificates, prepare_certificate_rotation},
        {OperationKind::rotate_ca, prepare_ca_rotation},
        {OperationKind::rotate_password, prepare_password_rotation},
        {OperationKind::empty_log_dir, prepare_emptying},
    }};
    auto prepared = std::ranges::find(kRows, kind, &Row::first)->second(context, request);
    if (!prepared && prepared.error().kind == ErrorKind::refused) {
        return PreparedGoal{.goal = {}, .refusal = prepared.error()};
    }
    return prepared;
}

}  // namespace ballast::coordinator
