#include "coordinator/cli/up/first_verdict.hpp"

#include <json/value.h>
#include <poll.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "coordinator/cli/config/declaration_wait.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kUnknown = "UNKNOWN";
constexpr std::chrono::seconds kPasses{3};
constexpr std::chrono::seconds kAnswer{4};  // it looks anew for up to 3 s
constexpr int kVerdictPause = 100;

std::optional<std::string> finding_message(const Json::Value& health, const char* code) {
    const auto& findings = health["findings"];
    const auto found = std::find_if(findings.begin(), findings.end(),
                                    [&](const Json::Value& one) { return one["code"] == code; });
    return found == findings.end() ? std::nullopt : std::optional((*found)["message"].asString());
}

}  // namespace

bool is_settled(std::string_view verdict, SteadyTime::duration stood) {
    return verdict == "OK" || (verdict != kUnknown && stood >= kPasses);
}

std::string await_verdict(const Coordinator& coordinator, const Clock& clock, SteadyTime deadline,
                          const std::function<bool()>& broken_off) {
    std::string verdict = kUnknown;
    auto since = clock.steady();
    while (true) {
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - clock.steady());
        if (left <= std::chrono::milliseconds{0} || broken_off()) {
            return verdict;
        }
        const auto health = ask_coordinator(coordinator, {.target = "/v1/health?catch_up=true"},
                                            std::min<std::chrono::milliseconds>(kAnswer, left));
        const auto told = health ? (*health)["verdict"].asString() : kUnknown;
        if (told != verdict) {
            verdict = told;
            since = clock.steady();
        }
        if (is_settled(verdict, clock.steady() - since)) {
            return verdict;
        }
        ::poll(nullptr, 0, kVerdictPause);
    }
}

Result<void> check_no_declaration_left(const Json::Value& health) {
    for (const auto& finding : health["findings"]) {
        const auto code = finding["code"].asString();
        // Outdated declarations are only information if Kafka matches them.
        if (code == "DECLARATION_REFUSED" || code == "USER_NOT_DECLARED" ||
            (code == "DECLARATIONS_OUTDATED" && finding["severity"] != "info")) {
            return fail(ErrorKind::refused,
                        finding["message"].asString() + "; " + finding["next_step"].asString(),
                        code);
        }
    }
    return {};
}

// It only watches: sending the declarations would count as applying them after a restore.
Result<void> await_declarations(const Coordinator& coordinator, const Clock& clock,
                                SteadyTime deadline, const std::function<bool()>& broken_off) {
    constexpr int kDeclarationPause = 250;
    std::optional<std::string> pending;
    auto changed = clock.steady();
    while (true) {
        const auto health = ask_coordinator(coordinator, {.target = "/v1/health"});
        const auto latest = health
                                ? finding_message(*health, "DECLARATIONS_PENDING")
                                : "the declarations may not be applied: " + health.error().message;
        if (std::exchange(pending, latest) != latest) {
            changed = clock.steady();
        }
        const auto verdict =
            judge_declaration_wait({.is_pending = pending.has_value(),
                                    .has_expired = clock.steady() >= deadline || broken_off(),
                                    .stalled = clock.steady() - changed});
        if (verdict == DeclarationWait::given_up) {
            return fail(ErrorKind::timed_out, pending.value_or(""), "DECLARATIONS_PENDING");
        }
        if (verdict == DeclarationWait::over) {
            return check_no_declaration_left(*health);
        }
        ::poll(nullptr, 0, kDeclarationPause);
    }
}

}  // namespace ballast::cli
