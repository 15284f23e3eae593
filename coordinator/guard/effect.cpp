#include "coordinator/guard/effect.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include <map>
#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/first_few.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"

namespace ballast::guard {
namespace {

// In the order of the risks.
constexpr std::array kConsents{&Consent::loss,        &Consent::less_security,
                               &Consent::unavailable, &Consent::client_errors,
                               &Consent::lockout,     &Consent::irreversible};
static_assert(kConsents.size() == kRisks.size());

bool excludes_sessions(const Effect& effect) {
    return effect.refuses_session ||
           (effect.needs_consent() && row_of(effect.risk()).excludes_sessions);
}

std::unexpected<Error> refuse_session(std::string_view action) {
    return fail(
        ErrorKind::refused,
        fmt::format("a browser session cannot {}; use the CLI, a token or a client certificate",
                    action),
        "SESSION_NOT_ALLOWED");
}

}  // namespace

std::string_view to_string(EffectKind kind) {
    constexpr std::array<std::string_view, 4> kNames{"loses_records", "locks_clients_out",
                                                     "weakens_security", "warning"};
    return kNames.at(std::to_underlying(kind));
}

std::string Effect::id() const {
    constexpr std::size_t kDigits = 16;
    return sha256_hex(fmt::format("{}\n{}\n{}\n{}\n{}", object, object_id, key, from, to))
        .substr(0, kDigits);
}

Risk Effect::risk() const {
    return kind == EffectKind::loses_records      ? Risk::loss
           : kind == EffectKind::weakens_security ? Risk::less_security
                                                  : asks;
}

std::string Effect::description() const {
    if (kind != EffectKind::loses_records || object.empty()) {
        return message;
    }
    return fmt::format("{}{}: {}", object, is_intended || key == kDeletion ? "" : ", " + key,
                       message);
}

Consent Consent::to_everything() {
    Consent consent;
    for (const auto& row : kRisks) {
        consent.give(row.risk);
    }
    return consent;
}

void Consent::give(Risk risk) {
    this->*kConsents.at(std::to_underlying(risk)) = true;
}

bool Consent::has(Risk risk) const {
    return risk != Risk::none && this->*kConsents.at(std::to_underlying(risk));
}

bool Consent::covers(const Effect& effect) const {
    return !(is_session && excludes_sessions(effect)) &&
           (has(effect.risk()) || (effect.is_intended && irreversible) ||
            effects.contains(effect.id()));
}

Result<Consent> read_consent(const Json::Value& request) {
    const JsonView view(request);
    TRY(const auto effects, view.strings("accept_effects"));
    Consent consent{.effects = {effects.begin(), effects.end()}};
    for (const auto& row : kRisks) {
        TRY(consent.*kConsents.at(std::to_underlying(row.risk)),
            view.boolean_or(row.member, false));
    }
    return consent;
}

Effects irreversible_effects(std::string message) {
    if (message.empty()) {
        return {};
    }
    return {{.key = message, .message = std::move(message), .asks = Risk::irreversible}};
}

Effects unconfirmed(const Effects& effects, const Consent& consent) {
    Effects open;
    std::ranges::copy_if(effects, std::back_inserter(open), [&](const Effect& effect) {
        return effect.needs_consent() && !consent.covers(effect);
    });
    return open;
}

Result<void> check_risks(const Effects& effects, const Consent& consent) {
    constexpr std::size_t kMostShown = 5;
    if (const auto refused = std::ranges::find_if(effects, excludes_sessions);
        consent.is_session && refused != effects.end()) {
        return refuse_session(fmt::format("{} ({})",
                                          refused->risk() == Risk::unavailable
                                              ? "allow unavailable partitions"
                                              : "weaken security",
                                          refused->message));
    }
    std::map<Risk, std::vector<std::string>> missing;
    std::set<Risk> advised;
    for (const auto& effect : unconfirmed(effects, consent)) {
        auto& lines = missing[effect.risk()];
        if (auto line = effect.description(); lines.empty() || lines.back() != line) {
            lines.push_back(std::move(line));
        }
        advised.insert(effect.is_intended ? Risk::irreversible : effect.risk());
    }
    if (missing.empty()) {
        return {};
    }
    const auto harms = to_vector(missing, [](const auto& one) {
        return fmt::format("{} ({})", row_of(one.first).harm, first_few(one.second, kMostShown));
    });
    const auto members =
        to_vector(advised, [](Risk risk) { return fmt::format("{{{}}}", row_of(risk).member); });
    return std::unexpected(
        Error{.kind = ErrorKind::refused,
              .message = "this change " + join(harms, ", and "),
              .code = row_of(missing.begin()->first).code,
              .advice = fmt::format(
                  "{}to go ahead anyway, use {}",
                  consent.effects.empty()
                      ? ""
                      : "the confirmed preview does not cover that, so review the change again; ",
                  join(members, " and "))});
}

Result<void> check_consent(const Effects& effects, const Consent& consent) {
    auto checked = check_risks(effects, consent);
    if (!checked && !checked.error().advice.empty()) {
        checked.error().message.insert(0, "not confirmed: nothing was changed, because ");
        checked.error().code = "NOT_CONFIRMED";
    }
    return checked;
}

Result<void> check_session_limits(const OperationRisks& risks) {
    for (const auto& [is_asked, action] :
         {std::pair{risks.less_security, "weaken security"},
          {risks.loss_of_node, "accept the loss of a replaced node's records"},
          {risks.unavailable_partitions, "allow unavailable partitions"},
          {risks.recovers_quorum, "recover the controller quorum"},
          {risks.adds_super_user, "add a super user"},
          {risks.runs_program, "upgrade the agents"}}) {
        if (is_asked) {
            return refuse_session(action);
        }
    }
    return {};
}

}  // namespace ballast::guard
