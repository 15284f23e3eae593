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

Result<Json::Value> post_operation(const Coordinator& coordinator, const Json::Value& body) {
    const http::ClientRequest request{.method = "POST",
                                      .target = "/v1/operations",
                                      .body = to_json(body),
                                      .headers = {{"Idempotency-Key", random_hex(16)}}};
    auto operation = ask_coordinator(coordinator, request, kBegin);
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
        operation = ask_coordinator(coordinator, request, kBegin);
    }
    if (is_lost()) {
        operation.error().message +=
            "; the operation may have started anyway, so check `ballast operations list`";
    }
    return operation;
}

std::string operation_continues(const Deadline& deadline) {
    return "the operation continues in the background" +
           (deadline.follow_up.empty() ? "" : ". When it has finished, " + deadline.follow_up);
}

}  // namespace

bool is_moving(const Json::Value& operation) {
    const auto state = operation["state"].asString();
    return state == "RUNNING" || state == "PAUSING" || state == "CANCELLING";
}

Result<std::string> active_operation(const ClusterChoice& choice) {
    TRY(const auto answer, ask(choice, {.target = "/v1/operations"}));
    for (const auto& operation : answer["operations"]) {
        if (operation["kind"] != "drain" && operation["state"] != "DONE" &&
            operation["state"] != "CANCELLED") {
            return operation["id"].asString();
        }
    }
    return std::string();
}

Result<Json::Value> begin_operation(const Coordinator& coordinator, const Json::Value& request,
                                    Terminal& terminal) {
    auto operation = post_operation(coordinator, request);
    if (operation) {
        terminal.result()["operation"] = *operation;
    }
    return operation;
}

Error timeout_error(const Deadline& deadline, std::string_view subject, std::string_view outcome) {
    return {ErrorKind::timed_out,
            fmt::format("timed out after {} while waiting for {}; {}",
                        format_duration(deadline.timeout.value_or(std::chrono::milliseconds{0})),
                        subject, outcome),
            {}};
}

int report_not_begun(const Error& error, Terminal& terminal) {
    return report_error(terminal, error,
                        error.code == "OPERATION_ACTIVE" ? "ballast operations explain"
                        : error.code == "NOT_SAFE" || error.code == kNotKnown ? "ballast health"
                                                                              : "");
}

std::expected<Json::Value, int> watch_operation(const Coordinator& coordinator,
                                                const std::string& id, Terminal& terminal,
                                                const std::function<void(const Json::Value&)>& show,
                                                const Deadline& deadline,
                                                const IsEnough& is_enough) {
    InterruptWait interrupts;
    const SystemClock clock;
    const auto watch_command = "ballast operations watch " + id;
    auto heard = clock.steady();
    http::ClientRequest request{.target = "/v1/operations/" + id};
    std::chrono::milliseconds pause{};
    do {
        auto operation = ask_coordinator(coordinator, request);
        request.headers = {{"Prefer", "wait=1"}};
        pause = operation ? kBetweenAnswers : kLookAgain;
        if (operation) {
            heard = clock.steady();
            terminal.result()["operation"] = *operation;
            show(*operation);
            if (!is_moving(*operation) || (is_enough && is_enough(*operation))) {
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
