#include "coordinator/cli/operations/run_change.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"

namespace ballast::cli {
namespace {

// Unless --yes would do, the code is that of the first risk.
Error missing_consents(const guard::Effects& open) {
    auto error = guard::check_consent(open, {}).error();
    if (!guard::unconfirmed(open, {.irreversible = true}).empty()) {
        error.code = guard::check_risks(open, {}).error().code;
    }
    return error;
}

// This is the only prompt of the CLI.
Result<void> ask_about(const guard::Effects& open, std::string_view question, std::string_view word,
                       Terminal& terminal) {
    if (open.empty() || (std::ranges::all_of(open, &guard::Effect::can_be_asked) &&
                         terminal.confirm(question, word))) {
        return {};
    }
    return std::unexpected(missing_consents(open));
}

// Nobody is asked about a change that is refused anyway. If a flag lifts that refusal, it is named
// together with the others.
Result<void> check_nothing_else_is_missing(const Preview& preview, guard::Effects open) {
    TRY_VOID(check_not_refused(preview));
    const auto count = open.size();
    for (const auto& refusal : preview.refusals) {
        if (const auto risk = risk_of_member(refusal.option);
            risk != Risk::none &&
            std::ranges::count(open, refusal.message, &guard::Effect::message) == 0) {
            open.push_back({.message = refusal.message, .asks = risk});
        }
    }
    return open.size() == count ? Result<void>() : std::unexpected(missing_consents(open));
}

}  // namespace

guard::Consent read_consent(const Reader& read) {
    guard::Consent consent;
    for (const auto& row : kRisks) {
        if (read.flag(row.flag)) {
            consent.give(row.risk);
        }
    }
    return consent;
}

Result<void> confirm_effects(const guard::Effects& effects, const guard::Consent& given,
                             std::string_view word, Terminal& terminal) {
    const auto open = guard::unconfirmed(effects, given);
    const auto lines = to_vector(open, [](const guard::Effect& effect) {
        // An effect that names no object or setting is a complete sentence.
        return effect.risk() == Risk::irreversible || (effect.object.empty() && effect.key.empty())
                   ? printable(effect.message)
                   : fmt::format("This change {}: {}.", row_of(effect.risk()).harm,
                                 printable(effect.description()));
    });
    return ask_about(open, join(lines, "\n"), word, terminal);
}

Result<int> run_change(const Review& review, const Reader& read, Terminal& terminal,
                       const SendChange& send) {
    const bool is_dry_run = read.flag("dry-run");
    const auto given = read_consent(read);
    const auto effects = to_vector(*review.preview.effects, effect_of_message);
    const auto open = guard::unconfirmed(effects, given);
    terminal.collect_result();
    terminal.result()["dry_run"] = is_dry_run;
    terminal.result()["preview"] = api::write(review.preview);

    auto shown = review.preview;
    shown.refusals.clear();
    bool needs_ids = !shown.confirmation.empty() || !shown.losses.empty();
    for (const auto& one : review.preview.refusals) {
        const auto risk = risk_of_member(one.option);
        needs_ids = needs_ids || risk == Risk::less_security || risk == Risk::client_errors;
        if (!one.option.empty() && read.flag(flag_for(one.option).substr(2).c_str())) {
            if (risk != Risk::none && std::ranges::count(shown.warnings, one.message) == 0) {
                shown.warnings.push_back(one.message);
            }
        } else if (is_dry_run || !refuses_one_declaration(one)) {
            shown.refusals.push_back(one);
        }
    }
    if (open.empty() && shown.effects.is_set()) {
        shown.confirmation.clear();
    }
    print_preview(shown, is_dry_run, review.is_one_page, terminal);
    if (is_dry_run) {
        TRY_VOID(check_not_refused(shown));
        return kExitDone;
    }
    if (shown.changes_nothing && !review.is_sent_anyway) {
        return kExitDone;
    }
    if (needs_ids && !shown.effects.is_set()) {
        return std::unexpected(outdated_for_consents());
    }
    // Otherwise the request itself reports the refusals that still hold.
    if (!open.empty()) {
        TRY_VOID(check_nothing_else_is_missing(shown, open));
        TRY_VOID(ask_about(open, shown.confirmation, review.word, terminal));
    }
    Accepted accepted;
    for (std::size_t i = 0; i < effects.size(); ++i) {
        if (effects[i].needs_consent() || given.has(effects[i].risk())) {
            accepted.push_back((*review.preview.effects)[i]);
        }
    }
    return send(accepted);
}

Error outdated_for_consents() {
    return {
        ErrorKind::refused,
        "the coordinator is older than this CLI, and does not say what this change needs a consent "
        "for; install the new package on its host, and run `ballast update` there",
        "COORDINATOR_OUTDATED"};
}

void print_new_warnings(const api::Names& warnings, const api::Names& shown, Terminal& terminal) {
    const std::set<std::string_view> known(shown.begin(), shown.end());
    for (const auto& warning : warnings) {
        if (!known.contains(warning)) {
            print_warning(terminal, printable(warning));
        }
    }
}

int report_change(const Json::Value& answer, std::initializer_list<const char*> members,
                  std::string_view sentence, const Reader& read, Terminal& terminal) {
    terminal.collect_result();
    for (const auto* const name : members) {
        terminal.result()[name] = answer[name];
    }
    if (!is_structured(read.output()) && !sentence.empty()) {
        terminal.write(printable(sentence) + "\n");
    }
    return kExitDone;
}

}  // namespace ballast::cli
