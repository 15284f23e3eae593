#include "coordinator/cli/operations/staged_operation.hpp"

#include <fmt/format.h>

#include "common/base/advice.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kStagedPlanPath = "/v1/plan/operation";

}  // namespace

Result<Json::Value> plan_staged(const Json::Value& request, const ClusterChoice& choice) {
    constexpr std::chrono::seconds kPlans{60};
    constexpr std::chrono::seconds kLearns{30};
    TRY(const auto coordinator, coordinator_of(choice));
    const auto ask_once = [&] {
        return ask_coordinator(coordinator,
                               {.method = "POST",
                                .target = kStagedPlanPath,
                                .body = to_json(request),
                                .only_reads = true},
                               kPlans);
    };
    auto plan = ask_once();
    const auto is_settled = [&] {
        return !plan || std::as_const(*plan)["refusal"]["code"] != kNotKnown;
    };
    if (!is_settled()) {
        repeat_until(kLearns, [&] {
            plan = ask_once();
            return is_settled();
        });
    }
    return plan;
}

Result<void> check_staged_plan(const Json::Value& plan) {
    if (const auto other = plan["blocked_by"].asString(); !other.empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("{0} has not ended; wait for it with `ballast operations watch "
                                "{0}` or cancel it with `ballast operations cancel {0}`, then run "
                                "this command again",
                                other),
                    "OPERATION_ACTIVE");
    }
    const auto& refusal = plan["refusal"];
    if (refusal.isNull()) {
        return {};
    }
    const Error error{refusal["code"] == kNotKnown ? ErrorKind::unreachable : ErrorKind::refused,
                      refusal["message"].asString(), refusal["code"].asString()};
    const auto option = refusal["option"].asString();
    return std::unexpected(option.empty() ? error : lifted_by(error, option));
}

int report_staged_dry_run(const Result<Json::Value>& plan, Terminal& terminal) {
    if (!plan) {
        return report_error(terminal, plan.error());
    }
    const auto preview = preview_from_json((*plan)["preview"]);
    const int code = report_dry_run(preview, terminal);
    // The plan ends at its refusal, so nothing is known about the request with another flag.
    const auto checked = check_staged_plan(*plan);
    return code != kExitDone || checked || preview.changes_nothing
               ? code
               : report_error(terminal, checked.error());
}

Json::Value with_irreversible_accepted(Json::Value request, const Json::Value& plan) {
    if (plan.isMember("irreversible")) {
        request["accept_irreversible"] = true;
    }
    return request;
}

Json::Value unfinished_operation(const Json::Value& request, const ClusterChoice& choice) {
    const auto answer = ask(choice, {.target = "/v1/operations"}).value_or(Json::Value());
    for (const auto& operation : answer["operations"]) {
        const auto& state = operation["state"];
        if (operation["subject"] == coordinator::subject_of(request) && state != "DONE" &&
            state != "CANCELLED" && state != "CANCELLING") {
            return operation;
        }
    }
    return {};
}

Result<Json::Value> plan_or_continue(const Json::Value& request, const ClusterChoice& choice,
                                     bool dry_run) {
    const auto earlier = dry_run ? Json::Value() : unfinished_operation(request, choice);
    TRY(auto plan, plan_staged(request, choice));
    if (!earlier.isNull()) {
        TRY(const auto operation,
            ask(choice, {.target = "/v1/operations/" + earlier["id"].asString()}));
        plan["goal"] = operation["goal"];
        plan["stages"] = operation["stages"];
        plan["refusal"] = Json::Value();
    }
    if (dry_run || !earlier.isNull()) {
        plan["blocked_by"] = Json::Value();
    }
    return plan;
}

}  // namespace ballast::cli
