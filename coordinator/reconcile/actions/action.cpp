#include "coordinator/reconcile/actions/action.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/advice.hpp"
#include "coordinator/reconcile/reconcile.hpp"

namespace ballast::coordinator {
namespace {

template <class Request>
Result<Prepared> prepare_from_json(const ActionContext& context, const Json::Value& json) {
    TRY(const auto request, api::read_request<Request>(json));
    return prepare(context, request);
}

struct KindActions {
    OperationKind kind;
    Result<Prepared> (*prepare)(const ActionContext&, const Json::Value&);
    decltype(&member_actions) actions;
};

constexpr std::array kKindActions{
#define BALLAST_KIND(...)
#define BALLAST_STAGED_KIND(kind, stages, cancel, Request, actions, ...) \
    KindActions{OperationKind::kind, prepare_from_json<api::Request>, actions},
#include "coordinator/operations/kinds.def"
};

}  // namespace

Result<ActionContext> make_action_context(const AdminCluster& cluster, NodePlatform& platform,
                                          const ClusterView& view) {
    TRY(auto document, view.agentless ? document::Document() : cluster.document());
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

api::StagedPlan plan_message(OperationKind kind, const Prepared& prepared) {
    const auto& [goal, details, refusal] = prepared;
    api::StagedPlan plan{.goal = api::read<api::Goal>(to_json_value(goal)).value_or(api::Goal()),
                         .details = details};
    if (refusal) {
        plan.refusal =
            api::StagedPlanRefusal{.option = advised_member(*refusal),
                                   .code = refusal->code.empty() ? "REFUSED" : refusal->code,
                                   .message = refusal->message};
        return plan;
    }
    for (const auto& stage : stages_of(kind, goal)) {
        plan.stages.push_back({std::string(stage.name), std::string(stage.summary)});
    }
    return plan;
}

Result<Prepared> prepare_goal(OperationKind kind, ActionContext context, const Json::Value& request,
                              guard::Consent given) {
    given.unavailable =
        given.unavailable || guard::read_consent(request).value_or(guard::Consent()).unavailable;
    context.policy = StopPolicy::of(given);
    auto prepared =
        std::ranges::find(kKindActions, kind, &KindActions::kind)->prepare(context, request);
    if (!prepared && prepared.error().kind == ErrorKind::refused) {
        return Prepared{.goal = {}, .refusal = prepared.error()};
    }
    return prepared;
}

}  // namespace ballast::coordinator
