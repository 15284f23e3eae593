#include "coordinator/reconcile/stage.hpp"

#include <fmt/format.h>

#include <utility>

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kActionPause{1};
constexpr std::chrono::seconds kActionFails{30};

Decision try_again(const StageInput& input, Action action, std::string code, std::string message) {
    const auto* const outcome = input.memory.outcome_of(action.name);
    auto decision = Decision::wait(std::move(code), std::move(message));
    if (outcome == nullptr || input.seen.now - outcome->last >= kActionPause) {
        decision.action = std::move(action);
    }
    return decision;
}

}  // namespace

const StageMemory::Outcome* StageMemory::outcome_of(std::string_view action) const {
    const auto found = outcomes.find(action);
    return found == outcomes.end() ? nullptr : &found->second;
}

Decision perform(const StageInput& input, Action action, std::string doing) {
    const auto* const outcome = input.memory.outcome_of(action.name);
    if (outcome == nullptr) {
        return try_again(input, std::move(action), "STAGE_RUNS", std::move(doing));
    }
    const auto& report = outcome->report;
    if (report && report->pending.empty()) {
        return {.items = report->items};
    }
    if (report) {
        return try_again(input, std::move(action), "STAGE_RUNS", doing + ": " + report->pending);
    }
    auto message = fmt::format("{} failed: {}", doing, report.error().message);
    return outcome->last - outcome->first >= kActionFails
               ? Decision::halt("STAGE_FAILED", std::move(message))
               : try_again(input, std::move(action), "STAGE_FAILED", std::move(message));
}

Decision run_child(const StageInput& input, OperationRequest request,
                   std::chrono::seconds patience) {
    if (const auto* const child = input.child) {
        return child->state == OperationState::done
                   ? Decision::done()
                   : Decision::fail(child->code,
                                    fmt::format("{} was cancelled: {}", child->id, child->message));
    }
    if (const auto* const other = input.seen.book.worker()) {
        auto decision = Decision::wait(
            "OPERATION_ACTIVE",
            fmt::format("{} must end before this operation can continue", other->id));
        decision.is_patient = true;
        return decision;
    }
    auto message = fmt::format("starting the {} operation", to_string(request.work.kind));
    if (const auto* const outcome = input.memory.outcome_of(kStartChild);
        outcome != nullptr && !outcome->report) {
        const auto& error = outcome->report.error();
        if (error.code == "NOTHING_TO_DO") {
            return Decision::done();
        }
        const bool may_pass = error.kind != ErrorKind::refused || error.code == "NOT_KNOWN";
        if (!may_pass && outcome->last - outcome->first >= patience) {
            return Decision::fail(error.code, error.message);
        }
        message += " failed: " + error.message;
    }
    return try_again(input, {.name = kStartChild, .child = std::move(request)}, "STAGE_RUNS",
                     std::move(message));
}

}  // namespace ballast::coordinator
