#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/contract/codec.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace ballast::coordinator {
namespace {

template <class Request>
Result<PreparedGoal> prepare_from_json(const ActionContext& context, const Json::Value& json) {
    TRY(const auto request, contract::Codec<Request>::read(json));
    TRY(auto prepared, prepare(context, request));
    return PreparedGoal{std::move(prepared.goal),
                        contract::Codec<Request>::write_details(std::move(prepared.details)),
                        std::move(prepared.refusal)};
}

struct KindActions {
    OperationKind kind;
    Result<PreparedGoal> (*prepare)(const ActionContext&, const Json::Value&);
    decltype(&member_actions) actions;
};

constexpr std::array kKindActions{
#define BALLAST_KIND(...)
#define BALLAST_STAGED_KIND(kind, stages, cancel, Request, actions, ...) \
    KindActions{OperationKind::kind, prepare_from_json<contract::Request>, actions},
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

Result<PreparedGoal> prepare_goal(OperationKind kind, const ActionContext& context,
                                  const Json::Value& request) {
    auto prepared =
        std::ranges::find(kKindActions, kind, &KindActions::kind)->prepare(context, request);
    if (!prepared && prepared.error().kind == ErrorKind::refused) {
        return PreparedGoal{.goal = {}, .details = Json::objectValue, .refusal = prepared.error()};
    }
    return prepared;
}

}  // namespace ballast::coordinator
