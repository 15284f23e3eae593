#include "coordinator/cli/operations/run_operation.hpp"

#include <fmt/format.h>

#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_pages.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/operations/operation.hpp"

namespace ballast::cli {
namespace {

bool is_request_with_stages(const Json::Value& request) {
    const auto kind = coordinator::parse_operation_kind(request["kind"].asString());
    return kind && coordinator::has_stages(*kind);
}

Result<api::Operation> resume_or_begin(const Json::Value& request, const Coordinator& coordinator,
                                       Terminal& terminal) {
    auto earlier =
        is_request_with_stages(request) ? unfinished_operation(request, coordinator) : std::nullopt;
    if (!earlier) {
        return begin_operation(coordinator, request, terminal);
    }
    terminal.write(fmt::format("continuing {}, which has the same goal\n", earlier->id));
    return is_moving(earlier->state) ? *std::move(earlier)
                                     : steer_operation(coordinator, earlier->id, "resume");
}

}  // namespace

int run_operation(const OperationRun& run, const ClusterChoice& choice, Terminal& terminal) {
    const auto coordinator = coordinator_of(choice);
    const auto operation = !coordinator ? std::unexpected(coordinator.error())
                           : run.begin  ? run.begin(*coordinator)
                                        : resume_or_begin(run.request, *coordinator, terminal);
    if (!operation) {
        return run.report_failure ? run.report_failure(operation.error())
                                  : report_refused(operation.error(), terminal);
    }
    terminal.result()["operation"] = api::write(*operation);
    if (!run.waiting.waits()) {
        return print_or_report(operation, run.format, operation_line, terminal);
    }
    if (run.follow) {
        return run.follow(*coordinator, *operation);
    }
    const int code =
        show_operation(*coordinator, operation->id, run.format, Told::end, run.waiting.deadline,
                       terminal, run.wanted_state, run.is_enough);
    // A stage can refuse what the plan could not foresee.
    const bool was_refused =
        is_request_with_stages(run.request) && terminal.failure().code == "NOT_SAFE";
    return code == kExitNo && was_refused ? kExitRefused : code;
}

api::Operation last_operation(Terminal& terminal) {
    return api::read<api::Operation>(std::as_const(terminal.result())["operation"])
        .value_or(api::Operation());
}

void flatten_operation_result(Terminal& terminal) {
    add_to_result(terminal.result().get("operation", {}), terminal);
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
