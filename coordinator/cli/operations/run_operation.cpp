#include "coordinator/cli/operations/run_operation.hpp"

#include <fmt/format.h>

#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_pages.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/operations/operation.hpp"

namespace ballast::cli {
namespace {

bool is_request_with_stages(const Json::Value& request) {
    const auto kind = coordinator::parse_operation_kind(request["kind"].asString());
    return kind && coordinator::has_stages(*kind);
}

Result<Json::Value> resume_or_begin(const Json::Value& request, const ClusterChoice& choice,
                                    const Coordinator& coordinator, Terminal& terminal) {
    auto earlier =
        is_request_with_stages(request) ? unfinished_operation(request, choice) : Json::Value();
    if (earlier.isNull()) {
        return begin_operation(coordinator, request, terminal);
    }
    const auto id = earlier["id"].asString();
    terminal.write(fmt::format("continuing {}, which has the same goal\n", id));
    return is_moving(earlier)
               ? Result<Json::Value>(std::move(earlier))
               : ask_coordinator(coordinator, {.method = "POST",
                                               .target = "/v1/operations/" + id + "/resume",
                                               .body = "{}"});
}

}  // namespace

int run_operation(const OperationRun& run, const ClusterChoice& choice, Terminal& terminal) {
    const auto coordinator = coordinator_of(choice);
    const auto operation = !coordinator ? std::unexpected(coordinator.error())
                           : run.begin
                               ? run.begin(*coordinator)
                               : resume_or_begin(run.request, choice, *coordinator, terminal);
    if (!operation) {
        return run.report_failure ? run.report_failure(operation.error())
                                  : report_not_begun(operation.error(), terminal);
    }
    terminal.result()["operation"] = *operation;
    if (!run.waiting.waits()) {
        print(*operation, run.format, operation_line, terminal);
        return kExitDone;
    }
    if (run.follow) {
        return run.follow(*coordinator, *operation);
    }
    const int code =
        show_operation(*coordinator, (*operation)["id"].asString(), run.format, Told::end,
                       run.waiting.deadline, terminal, run.wanted_state, run.is_enough);
    // A stage can refuse what the plan could not foresee.
    const bool was_refused =
        is_request_with_stages(run.request) && terminal.failure().code == "NOT_SAFE";
    return code == kExitNo && was_refused ? kExitRefused : code;
}

Result<void> check_waits(const Waiting& waiting, std::string_view reason) {
    if (waiting.waits()) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        fmt::format("nothing was changed: {}, so repeat the command without --no-wait", reason),
        "MUST_WAIT");
}

}  // namespace ballast::cli
