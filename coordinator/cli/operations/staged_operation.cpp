#include "coordinator/cli/operations/staged_operation.hpp"

#include <fmt/format.h>

#include "common/base/advice.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {

Result<api::StagedPlan> plan_staged(const Json::Value& request, const ClusterChoice& choice) {
    constexpr std::chrono::seconds kLearns{30};
    Result<api::StagedPlan> plan;
    const auto is_settled = [&] {
        plan = api::read<api::StagedPlan>(ask_for_preview(choice, "/v1/plan/operation", request));
        return !plan || *plan->refusal->code != kNotKnown;
    };
    if (!is_settled()) {
        repeat_until(kLearns, is_settled);
    }
    // A coordinator of 0.5.0 lists no effects, and a cluster must be repairable before its update.
    if (plan && !plan->preview->effects.is_set()) {
        plan->preview = staged_preview(*plan);
        add_effects(plan->preview.edit(), guard::irreversible_effects(*plan->irreversible));
    }
    return plan;
}

std::optional<api::Operation> unfinished_operation(const Json::Value& request,
                                                   const Coordinator& coordinator) {
    for (const auto& listed :
         list_operations(coordinator).value_or(std::vector<api::OperationSummary>())) {
        if (*listed.subject == coordinator::subject_of(request) && blocks_others(listed) &&
            listed.state != "CANCELLING") {
            return get_operation(coordinator, listed.id)
                .value_or(api::Operation{.id = listed.id, .state = listed.state});
        }
    }
    return std::nullopt;
}

Result<api::StagedPlan> plan_or_continue(const Json::Value& request, const Reader& read,
                                         const ClusterChoice& choice) {
    TRY(const auto coordinator, coordinator_of(choice));
    const auto earlier =
        read.flag("dry-run") ? std::nullopt : unfinished_operation(request, coordinator);
    TRY(auto plan, plan_staged(request, choice));
    if (earlier) {
        return api::StagedPlan{
            .goal = *earlier->goal, .details = plan.details, .node_control = plan.node_control};
    }
    return plan;
}

Result<void> check_staged_plan(const api::StagedPlan& plan) {
    if (plan.blocked_by.is_set()) {
        return fail(ErrorKind::refused,
                    fmt::format("{0} has not ended; wait for it with `ballast operations watch "
                                "{0}` or cancel it with `ballast operations cancel {0}`, then run "
                                "this command again",
                                *plan.blocked_by),
                    "OPERATION_ACTIVE");
    }
    const auto& [option, code, message] = *plan.refusal;
    if (!plan.refusal.is_set() || *code == "NOTHING_TO_DO") {
        return {};
    }
    const Error error{*code == kNotKnown ? ErrorKind::unreachable : ErrorKind::refused, *message,
                      *code};
    return std::unexpected(option->empty() ? error : lifted_by(error, *option));
}

Result<int> run_plan(const api::StagedPlan& plan, std::string word, const Reader& read,
                     Terminal& terminal, const SendChange& send) {
    const auto checked = check_staged_plan(plan);
    if (!checked && !read.flag("dry-run")) {
        print_preview({.warnings = plan.preview->warnings, .losses = plan.preview->losses}, false,
                      false, terminal);
        return std::unexpected(checked.error());
    }
    TRY(const int code, run_change({*plan.preview, std::move(word)}, read, terminal, send));
    // The plan ends at its refusal, so nothing is known about the request with another flag.
    TRY_VOID(plan.preview->changes_nothing ? Result<void>() : checked);
    return code;
}

}  // namespace ballast::cli
