#include "coordinator/guard/effect.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "common/base/bytes.hpp"

namespace ballast::guard {
namespace {

bool is_covered(const Effect& effect, const Consent& consent) {
    if (!effect.needs_consent()) {
        return true;
    }
    const bool is_named = consent.effects.contains(effect.id());
    return effect.kind == EffectKind::weakens_security
               ? !consent.is_session && (consent.less_security || is_named)
               : consent.loss || is_named;
}

const char* how_to_confirm(const Effect& effect, const Consent& consent) {
    if (effect.kind == EffectKind::weakens_security) {
        return "to accept that, confirm it with {accept_effects} after a preview";
    }
    return consent.effects.empty() ? "to change it anyway, use {accept_loss}"
                                   : "it has changed since the preview, so review the change again";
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

Effects unconfirmed(const Effects& effects, const Consent& consent) {
    Effects open;
    std::ranges::copy_if(effects, std::back_inserter(open),
                         [&](const Effect& effect) { return !is_covered(effect, consent); });
    return open;
}

Result<void> check_consent(const Effects& effects, const Consent& consent) {
    if (const auto refused = std::ranges::find_if(effects, &Effect::refuses_session);
        consent.is_session && refused != effects.end()) {
        return refuse_session("weaken security (" + refused->message + ")");
    }
    const auto open = unconfirmed(effects, consent);
    if (open.empty()) {
        return {};
    }
    const auto& first = open.front();
    if (consent.is_session && first.kind == EffectKind::weakens_security) {
        return refuse_session("weaken security (" + first.message + ")");
    }
    const bool loses = first.kind == EffectKind::loses_records;
    return std::unexpected(
        Error{.kind = ErrorKind::refused,
              .message = fmt::format(
                  "not confirmed: {} was not changed, because {}", first.object,
                  loses ? fmt::format("this may lose records ({}: {})", first.key, first.message)
                        : first.message),
              .code = "NOT_CONFIRMED",
              .advice = how_to_confirm(first, consent)});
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
