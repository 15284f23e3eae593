#include "coordinator/cli/operations/operation_watch.hpp"

#include <fmt/format.h>

#include "common/base/bytes.hpp"
#include "common/base/clock.hpp"
#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::milliseconds kLookAgain{500};
// The coordinator holds each answer back until it has news, which can be very frequent.
constexpr std::chrono::milliseconds kBetweenAnswers{100};
// A coordinator that was killed or upgraded goes on where it was.
constexpr std::chrono::seconds kCoordinatorAway{60};
// Facts that are missing come within seconds, and the coordinator waits for them.
constexpr std::chrono::seconds kBegin{30};

std::string operation_continues(const Deadline& deadline) {
    return "the operation continues in the background" +
           (deadline.follow_up.empty() ? "" : ". When it has finished, " + deadline.follow_up);
}

}  // namespace

Result<Json::Value> post_once(const Coordinator& coordinator, const std::string& path,
                              const Json::Value& body, std::chrono::seconds limit) {
    const http::ClientRequest request{.method = "POST",
                                      .target = path,
                                      .body = to_json(body),
                                      .headers = {{"Idempotency-Key", random_hex(16)}}};
    auto operation = ask_coordinator(coordinator, request, limit);
    const auto is_lost = [&] {
        return !operation && operation.error().kind == ErrorKind::unreachable;
    };
    if (!is_lost() || was_not_asked(operation.error())) {
        return operation;
    }
    InterruptWait interrupts;
    const SystemClock clock;
    const auto ends = clock.steady() + kCoordinatorAway;
    while (is_lost() && clock.steady() < ends && !interrupts.wait(kLookAgain)) {
        operation = ask_coordinator(coordinator, request, limit);
    }
    if (is_lost()) {
        operation.error().message +=
            "; the operation may have started anyway, so check `ballast operations list`";
    }
    return operation;
}

bool is_moving(std::string_view state) {
    return state == "RUNNING" || state == "PAUSING" || state == "CANCELLING";
}

Result<std::vector<api::OperationSummary>> list_operations(const Coordinator& coordinator) {
    TRY(auto answer,
        api::read<api::Operations>(ask_coordinator(coordinator, {.target = "/v1/operations"})));
    return std::move(answer.operations);
}

Result<api::Operation> get_operation(const Coordinator& coordinator, const std::string& id) {
    return api::read<api::Operation>(
        ask_coordinator(coordinator, {.target = "/v1/operations/" + id}));
}

Result<api::Operation> steer_operation(const Coordinator& coordinator, const std::string& id,
                                       std::string_view verb, const Json::Value& body) {
    return api::read<api::Operation>(
        ask_coordinator(coordinator, {.method = "POST",
                                      .target = fmt::format("/v1/operations/{}/{}", id, verb),
                                      .body = to_json(body)}));
}

bool blocks_others(const api::OperationSummary& operation) {
    return operation.kind != "drain" && operation.state != "DONE" && operation.state != "CANCELLED";
}

Result<std::string> active_operation(const ClusterChoice& choice) {
    TRY(const auto coordinator, coordinator_of(choice));
    TRY(const auto operations, list_operations(coordinator));
    const auto active = std::ranges::find_if(operations, blocks_others);
    return active == operations.end() ? "" : active->id;
}

Result<api::Operation> begin_operation(const Coordinator& coordinator, const Json::Value& request,
                                       Terminal& terminal) {
    TRY(const auto operation, post_once(coordinator, "/v1/operations", request, kBegin));
    terminal.result()["operation"] = operation;
    return api::read<api::Operation>(operation);
}

Error timeout_error(const Deadline& deadline, std::string_view subject, std::string_view outcome) {
    return {ErrorKind::timed_out,
            fmt::format("timed out after {} while waiting for {}; {}",
                        format_duration(deadline.timeout.value_or(std::chrono::milliseconds{0})),
                        subject, outcome),
            {}};
}

std::expected<api::Operation, int> watch_operation(
    const Coordinator& coordinator, const std::string& id, Terminal& terminal,
    const std::function<void(const api::Operation&)>& show, const Deadline& deadline,
    const IsEnough& is_enough) {
    InterruptWait interrupts;
    const SystemClock clock;
    const auto watch_command = "ballast operations watch " + id;
    auto heard = clock.steady();
    http::ClientRequest request{.target = "/v1/operations/" + id};
    std::chrono::milliseconds pause{};
    do {
        auto operation = api::read<api::Operation>(ask_coordinator(coordinator, request));
        request.headers = {{"Prefer", "wait=1"}};
        pause = operation ? kBetweenAnswers : kLookAgain;
        if (operation) {
            heard = clock.steady();
            terminal.result()["operation"] = api::write(*operation);
            show(*operation);
            if (!is_moving(operation->state) || (is_enough && is_enough(*operation))) {
                return *std::move(operation);
            }
        } else if (operation.error().kind != ErrorKind::unreachable ||
                   clock.steady() - heard > kCoordinatorAway) {
            return std::unexpected(report_error(terminal, operation.error()));
        }
        if (deadline.has_expired()) {
            return std::unexpected(
                report_error(terminal, timeout_error(deadline, id, operation_continues(deadline)),
                             watch_command));
        }
    } while (!terminal.reader_gone() && !interrupts.wait(pause));
    terminal.failure() = {
        .message = fmt::format("stopped watching {}; {}", id, operation_continues(deadline)),
        .code = "INTERRUPTED",
        .next = watch_command};
    terminal.write_error(fmt::format("{}\nnext: {}\n", terminal.failure().message, watch_command));
    return std::unexpected(kExitNo);
}

}  // namespace ballast::cli
