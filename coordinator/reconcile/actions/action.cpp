#include "coordinator/reconcile/actions/action.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace ballast::coordinator {
namespace {

struct KindActions {
    OperationKind kind;
    decltype(&prepare_scale) prepare;
    decltype(&member_actions) actions;
};

constexpr std::array kKindActions{
#define BALLAST_KIND(...)
#define BALLAST_STAGED_KIND(kind, stages, cancel, prepare, actions, ...) \
    KindActions{OperationKind::kind, prepare, actions},
#include "coordinator/operations/kinds.def"
};

}  // namespace

Result<ActionContext> make_action_context(const AdminCluster& cluster, NodePlatform& platform,
                                          const ClusterView& view) {
    TRY(auto document, cluster.document());
    TRY(auto instances, platform.observe());
    return ActionContext{cluster, platform, view, std::move(document), std::move(instances)};
}

Result<ActionReport> run_action(const ActionContext& context, const Operation& operation,
                                const Action& action) {
    // Kinds share some of their stages.
    std::vector subjects{cordon_actions, ensemble_actions, split_actions};
    std::ranges::transform(kKindActions, std::back_inserter(subjects), &KindActions::actions);
    for (const auto subject : subjects) {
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
    auto prepared =
        std::ranges::find(kKindActions, kind, &KindActions::kind)->prepare(context, request);
    if (!prepared && prepared.error().kind == ErrorKind::refused) {
        return PreparedGoal{.goal = {}, .refusal = prepared.error()};
    }
    return prepared;
}

}  // namespace ballast::coordinator
