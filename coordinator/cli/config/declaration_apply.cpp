#include "coordinator/cli/config/declaration_apply.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/config/declaration_wait.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast::cli {
namespace {

Result<Json::Value> ask_about_declarations(const Coordinator& coordinator, const char* method,
                                           const char* target,
                                           const document::Declarations& wanted) {
    constexpr std::chrono::minutes kTwoPasses{3};
    Json::Value body;
    body["text"] = document::to_yaml(wanted);
    return ask_coordinator(coordinator, {.method = method, .target = target, .body = to_json(body)},
                           kTwoPasses);
}

Result<void> check_still_stored(const Coordinator& coordinator,
                                const document::Declarations& wanted) {
    TRY(const auto stored, present_declarations(coordinator));
    if (!declaration_changes(stored, wanted).empty()) {
        return fail(ErrorKind::refused,
                    "somebody applied other declarations before all of these were applied; "
                    "`ballast diff` shows the difference",
                    "DECLARATIONS_REPLACED");
    }
    return {};
}

// Follows the passes that one command causes, and prints each line of their reports once.
class DeclarationRounds {
  public:
    DeclarationRounds(const Coordinator& coordinator, const document::Declarations& wanted,
                      Terminal& terminal)
        : coordinator_(coordinator),
          wanted_(wanted),
          terminal_(terminal),
          report_(terminal.result()["declarations"]) {
        for (const auto* const list : kLists) {
            shown_.insert(report_[list].begin(), report_[list].end());
        }
    }

    int wait(const Deadline& deadline) {
        constexpr std::chrono::milliseconds kShortest{500};
        constexpr std::chrono::milliseconds kLongest{10'000};
        while (true) {
            const auto stalled = clock_.steady() - changed_;
            const auto verdict = judge_declaration_wait(
                {.is_pending = !report_["waiting"].empty(),
                 .has_expired = deadline.has_expired(),
                 .is_patient =
                     deadline.timeout || (stalled >= kDeclarationsStall && has_operation()),
                 .stalled = stalled});
            if (verdict == DeclarationWait::over) {
                terminal_.write(report_["refused"].empty() ? "all declarations are applied\n" : "");
                return report_refusals(report_, terminal_);
            }
            const auto pause = std::clamp(
                std::chrono::floor<std::chrono::milliseconds>(stalled / 4), kShortest, kLongest);
            if (verdict == DeclarationWait::given_up ||
                InterruptWait().wait(std::min(pause, deadline.remaining_or(pause)))) {
                return give_up();
            }
            if (const auto passed = pass(); !passed) {
                return report_error(terminal_, passed.error());
            }
        }
    }

  private:
    static constexpr std::array kLists{"done",      "warnings", "effects", "waiting",
                                       "overrides", "drift",    "refused"};
    const Coordinator& coordinator_;
    const document::Declarations& wanted_;
    Terminal& terminal_;
    Json::Value& report_;  // It is the latest one, with all that was done so far.
    std::set<Json::Value> shown_;
    SystemClock clock_;
    SteadyTime changed_ = clock_.steady();

    bool has_operation() const {
        const auto all = ask_coordinator(coordinator_, {.target = "/v1/operations"});
        return all && std::ranges::any_of((*all)["operations"], is_moving);
    }

    Result<void> pass() {
        TRY_VOID(check_still_stored(coordinator_, wanted_));
        TRY(auto latest, ask_about_declarations(coordinator_, "PUT", "/v1/declarations", wanted_));
        Json::Value news;
        for (const auto* const list : kLists) {
            for (const auto& line : latest[list]) {
                if (shown_.insert(line).second) {
                    news[list].append(line);
                }
            }
        }
        // The coordinator's own passes show only in what is still waiting.
        if (!news.isNull()) {
            changed_ = clock_.steady();
        }
        terminal_.write(declaration_lines(news, false));
        for (const auto* const list : {"done", "warnings", "effects"}) {
            for (const auto& entry : news[list]) {
                report_[list].append(entry);
            }
            latest[list] = report_[list];
        }
        report_ = std::move(latest);
        return {};
    }

    int give_up() {
        const int code = report_error(
            terminal_,
            {ErrorKind::timed_out,
             "some declarations are not applied yet: " + report_["waiting"][0].asString(),
             "DECLARATIONS_PENDING"},
            "the coordinator keeps trying; run this command again to wait for it");
        return report_["refused"].empty() ? code : report_refusals(report_, terminal_);
    }
};

}  // namespace

Result<document::Declarations> present_declarations(const Coordinator& coordinator) {
    TRY(const auto answer, ask_coordinator(coordinator, {.target = "/v1/declarations"}));
    return parse_declarations(answer["text"].asString(), "the declarations");
}

Result<void> check_declarations_current(const Coordinator& coordinator) {
    TRY(const auto answer, ask_coordinator(coordinator, {.target = "/v1/overrides"}));
    if (answer["declarations_outdated"].asBool()) {
        return fail(ErrorKind::refused,
                    "the stored declarations may be outdated, so editing them could bring back "
                    "removed users and ACLs; run `ballast apply` with your current file first",
                    "DECLARATIONS_OUTDATED");
    }
    return {};
}

std::string declaration_change_line(const document::DeclarationChange& change) {
    const auto& [key, before, after] = change;
    const auto* const gone =
        key == "confirmAccess" ? "(not declared)" : "(not declared; it is kept in Kafka)";
    return fmt::format("{}: {} -> {}", key, before.empty() ? "(not declared)" : before,
                       after.empty() ? gone : after);
}

Json::Value declaration_diff(const document::Declarations& from, const document::Declarations& to) {
    const auto or_null = [](const std::string& text) {
        return text.empty() ? Json::Value() : Json::Value(text);
    };
    Json::Value changes(Json::arrayValue);
    for (const auto& change : declaration_changes(from, to)) {
        const auto& [key, before, after] = change;
        auto& entry = changes.append(Json::objectValue);
        entry["what"] = declaration_change_line(change);
        entry["key"] = key;
        entry["old"] = or_null(before);
        entry["new"] = or_null(after);
        entry["restarts"] = "none";
        entry["may_lose_records"] = entry["less_secure"] = false;
        entry["cuts_off"] = Json::arrayValue;
    }
    return changes;
}

Result<void> preview_declarations(const Coordinator& coordinator,
                                  const document::Declarations& wanted, Json::Value& diff) {
    TRY(const auto plan,
        ask_about_declarations(coordinator, "POST", "/v1/plan/declarations", wanted));
    std::set<std::string> losing;
    for (const auto& effect : plan["effects"]) {
        if (effect["kind"] == "loses_records") {
            const auto object = effect["object"].asString();
            losing.insert("topics." + object.substr(object.find(' ') + 1));
        }
    }
    for (auto& change : diff["changes"]) {
        if (losing.contains(change.get("key", "").asString())) {
            change["may_lose_records"] = true;
        }
    }
    diff["declarations"] = plan;
    return {};
}

std::string declaration_lines(const Json::Value& report, bool is_preview) {
    std::string text;
    for (const auto& [list, prefix] : {std::pair{"done", is_preview ? "planned: " : ""},
                                       {"warnings", "warning: "},
                                       {"waiting", "later: "},
                                       {"overrides", "override: "},
                                       {"drift", "drift: "},
                                       {"refused", "refused: "}}) {
        for (const auto& line : report[list]) {
            text += prefix + printable(line.asString()) + "\n";
        }
    }
    return text;
}

int comparison_code(const Json::Value& report) {
    if (!report.get("compared", true).asBool()) {
        return kExitUnreachable;
    }
    return report["done"].empty() && report["refused"].empty() && report["waiting"].empty()
               ? kExitDone
               : kExitNo;
}

int report_refusals(const Json::Value& report, Terminal& terminal) {
    const auto& refused = report["refused"];
    if (!refused.empty()) {
        terminal.failure() = {
            .message = refused[0].asString(), .code = "DECLARATION_REFUSED", .next = {}};
    }
    return refused.empty() ? kExitDone : kExitRefused;
}

int send_declarations(const Coordinator& coordinator, const document::Declarations& wanted,
                      Terminal& terminal, bool is_repeated) {
    const auto report = ask_about_declarations(coordinator, "PUT", "/v1/declarations", wanted);
    if (!report) {
        return report_error(terminal, report.error());
    }
    terminal.result()["declarations"] = *report;
    const int compared = is_repeated ? comparison_code(*report) : kExitNo;
    terminal.write((compared == kExitDone ? "no changes\n" : "") +
                   declaration_lines(*report, false));
    if (compared == kExitUnreachable) {
        return report_error(terminal,
                            {ErrorKind::unreachable,
                             "the declarations are stored, but could not be compared with Kafka",
                             {}});
    }
    return report_refusals(*report, terminal);
}

int apply_declarations(const Coordinator& coordinator, const document::Declarations& wanted,
                       const Waiting& waiting, Terminal& terminal, bool is_repeated) {
    terminal.result()["declarations"] = Json::objectValue;
    const int code = send_declarations(coordinator, wanted, terminal, is_repeated);
    const bool is_pending = !std::as_const(terminal.result())["declarations"]["waiting"].empty();
    return waiting.waits() && is_pending && code != kExitUnreachable
               ? DeclarationRounds(coordinator, wanted, terminal).wait(waiting.deadline)
               : code;
}

int finish_declarations(const Coordinator& coordinator, const document::Declarations& wanted,
                        const Waiting& waiting, Terminal& terminal) {
    const auto stored = check_still_stored(coordinator, wanted);
    if (stored) {
        return apply_declarations(coordinator, wanted, waiting, terminal);
    }
    const auto& earlier = std::as_const(terminal.result())["declarations"];
    return earlier["waiting"].empty() ? report_refusals(earlier, terminal)
                                      : report_error(terminal, stored.error());
}

}  // namespace ballast::cli
