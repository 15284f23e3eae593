#include "coordinator/cli/config/declaration_apply.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/cli/config/declaration_wait.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast::cli {
namespace {

std::optional<std::string> pending_deletion(const api::DeclarationReport& report,
                                            const document::Declarations& stored) {
    for (const auto& line : report.waiting) {
        const auto is_about = [&](const document::DeclaredUser& user) {
            return user.is_deleted && (line.starts_with("deleted users: ") ||
                                       line.starts_with("user " + user.name + ": "));
        };
        if (std::ranges::any_of(stored.users, is_about)) {
            return line;
        }
    }
    return std::nullopt;
}

}  // namespace

Result<document::Declarations> present_declarations(const Coordinator& coordinator) {
    TRY(const auto answer,
        api::read<api::Declarations>(ask_coordinator(coordinator, {.target = "/v1/declarations"})));
    return parse_declarations(answer.text, "the declarations");
}

Result<void> check_declarations_current(const Coordinator& coordinator) {
    TRY(const auto answer,
        api::read<api::Overrides>(ask_coordinator(coordinator, {.target = "/v1/overrides"})));
    if (answer.declarations_outdated) {
        return fail(ErrorKind::refused,
                    "the stored declarations may be outdated, so editing them could bring back "
                    "removed users and ACLs; run `ballast apply` with your current file first",
                    "DECLARATIONS_OUTDATED");
    }
    return {};
}

void DeclarationRounds::skip_notes_of(const api::DeclarationReport& planned) {
    for (const auto& line : *planned.overrides) {
        shown_.insert("override: " + line);
    }
    for (const auto& line : planned.drift) {
        shown_.insert("drift: " + line);
    }
}

void DeclarationRounds::show(api::DeclarationReport latest) {
    const auto print_news = [&](const char* label, const api::Names& lines, api::Names all = {}) {
        for (const auto& line : lines) {
            if (shown_.insert(label + line).second) {
                terminal_.write(label + printable(line) + "\n");
                all.push_back(line);
                changed_ = SystemClock().steady();
            }
        }
        return all;
    };
    latest.done = print_news("", latest.done, report_.done);
    latest.warnings = print_news("warning: ", *latest.warnings, *report_.warnings);
    print_news("later: ", latest.waiting);
    print_news("override: ", *latest.overrides);
    print_news("drift: ", latest.drift);
    print_news("refused: ", latest.refused);
    for (auto& effect : std::exchange(latest.effects.edit(), *report_.effects)) {
        if (shown_.insert(effect.id + effect.message).second) {
            latest.effects.edit().push_back(std::move(effect));
        }
    }
    report_ = std::move(latest);
    terminal_.result()["declarations"] = api::write(report_);
}

int DeclarationRounds::report_refusals() const {
    if (report_.refused.empty()) {
        return kExitDone;
    }
    terminal_.failure() = {
        .message = report_.refused.front(), .code = "DECLARATION_REFUSED", .next = {}};
    return kExitRefused;
}

// The coordinator would make the same pass by itself, but later, and without a report for us.
Result<void> DeclarationRounds::pass(const Coordinator& coordinator,
                                     const document::Declarations& stored) {
    const api::Declarations request{document::to_yaml(stored), digest_of(stored)};
    const auto latest = api::read<api::DeclarationReport>(ask_coordinator(
        coordinator,
        {.method = "PUT", .target = "/v1/declarations", .body = to_json(api::write(request))},
        kTwoPasses));
    if (latest) {
        show(*latest);
        return {};
    }
    if (latest.error().code != "CHANGED_MEANWHILE") {
        return std::unexpected(latest.error());
    }
    return report_.waiting.empty()
               ? Result<void>()
               : fail(ErrorKind::refused,
                      "somebody applied other declarations before all of these were applied; "
                      "`ballast diff` shows the difference",
                      "DECLARATIONS_REPLACED");
}

Result<int> DeclarationRounds::finish(const Coordinator& coordinator,
                                      const document::Declarations& stored, bool is_due,
                                      const Waiting& waiting, bool is_repeated) {
    if (is_repeated && !*report_.compared) {
        return fail(ErrorKind::unreachable,
                    "the declarations are stored, but could not be compared with Kafka");
    }
    TRY_VOID(is_due ? pass(coordinator, stored) : Result<void>());
    if (waiting.waits() && !report_.waiting.empty()) {
        return wait(coordinator, stored, waiting.deadline);
    }
    // Like `user delete`, this never succeeds while a deleted user may still get in.
    const auto end = SystemClock().steady() + std::chrono::seconds{15};
    while (const auto left = pending_deletion(report_, stored)) {
        if (SystemClock().steady() >= end || InterruptWait().wait(std::chrono::seconds{1})) {
            return fail(ErrorKind::refused,
                        *left + ". The coordinator keeps trying; add --wait to wait for it",
                        "REVOCATION_NOT_ENFORCED");
        }
        TRY_VOID(pass(coordinator, stored));
    }
    return report_refusals();
}

Result<int> DeclarationRounds::wait(const Coordinator& coordinator,
                                    const document::Declarations& stored,
                                    const Deadline& deadline) {
    constexpr std::chrono::milliseconds kShortest{500};
    constexpr std::chrono::milliseconds kLongest{10'000};
    const auto has_operation = [&] {
        const auto all = list_operations(coordinator);
        return all && std::ranges::any_of(*all, is_moving, &api::OperationSummary::state);
    };
    while (true) {
        const auto stalled = SystemClock().steady() - changed_;
        const auto verdict = judge_declaration_wait(
            {.is_pending = !report_.waiting.empty(),
             .has_expired = deadline.has_expired(),
             .is_patient = deadline.timeout || (stalled >= kDeclarationsStall && has_operation()),
             .stalled = stalled});
        if (verdict == DeclarationWait::over) {
            terminal_.write(report_.refused.empty() ? "all declarations are applied\n" : "");
            return report_refusals();
        }
        const auto pause = std::clamp(std::chrono::floor<std::chrono::milliseconds>(stalled / 4),
                                      kShortest, kLongest);
        if (verdict == DeclarationWait::given_up ||
            InterruptWait().wait(std::min(pause, deadline.remaining_or(pause)))) {
            const int code =
                report_error(terminal_,
                             {ErrorKind::timed_out,
                              "some declarations are not applied yet: " + report_.waiting.front(),
                              "DECLARATIONS_PENDING"},
                             "the coordinator keeps trying; run this command again to wait for it");
            return report_.refused.empty() ? code : report_refusals();
        }
        TRY_VOID(pass(coordinator, stored));
    }
}

}  // namespace ballast::cli
