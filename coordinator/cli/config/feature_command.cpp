#include "coordinator/cli/config/feature_command.hpp"
#include "coordinator/cli/config/confirm_change.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/contract/codec.hpp"
#include "coordinator/reconcile/finalize_stages.hpp"

namespace ballast::cli {
namespace {

std::string feature_line(const contract::FeatureChange& change) {
    return coordinator::feature_change_text(change.key, change.before, change.after);
}

void record_changes(std::vector<contract::FeatureChange> changes, Terminal& terminal) {
    terminal.result()["changes"] = contract::Codec<contract::FinalizeUpgrade>::write_details(
        {.changes = std::move(changes)})["changes"];
}

// The operation's history shows each change as it is made.
int follow_finalize(const Json::Value& request, std::vector<contract::FeatureChange> changes,
                    const Waiting& waiting, const ClusterChoice& choice, Terminal& terminal) {
    const int code = run_operation({.request = request, .waiting = waiting}, choice, terminal);
    if (!waiting.waits()) {
        return code;
    }
    const Json::Value operation = terminal.result()["operation"];
    const auto& history = operation["history"];
    std::erase_if(changes, [&](const contract::FeatureChange& change) {
        return code != kExitDone &&
               std::none_of(history.begin(), history.end(), [&](const Json::Value& entry) {
                   return entry["text"] == feature_line(change);
               });
    });
    record_changes(std::move(changes), terminal);
    if (code == kExitDone) {
        terminal.write(kUpgradeIsFinal);
    }
    const bool was_refused = operation["state"] == "CANCELLED" && operation["code"] != "";
    return was_refused
               ? report_error(terminal, {ErrorKind::refused, operation["message"].asString(),
                                         operation["code"].asString()})
               : code;
}

}  // namespace

int finalize_features(const FinalizeOptions& options, const ClusterChoice& choice,
                      Terminal& terminal) {
    terminal.result()["changes"] = Json::arrayValue;
    const auto request =
        contract::request_body(contract::FinalizeUpgrade{options.eligible_leaders}, options.reason);
    const auto plan = plan_staged(request, choice);
    const auto details = contract::details_of<contract::FinalizeUpgrade>(plan);
    if (!details) {
        return report_error(terminal, details.error());
    }
    if (options.dry_run) {
        const int code = report_staged_dry_run(plan, terminal);
        if (code == kExitDone && (*plan)["refusal"].isNull()) {
            record_changes(details->changes, terminal);
        }
        return code;
    }
    const auto other = (*plan)["blocked_by"].asString();
    const auto earlier = unfinished_operation(request, choice);
    const bool resumes =
        earlier["id"] == other && earlier["goal"]["eligible_leaders"] == options.eligible_leaders;
    if (!other.empty() && !resumes) {
        return report_error(terminal,
                            {ErrorKind::refused,
                             other + " is still in progress; finalize the upgrade when it "
                                     "has finished (`ballast operations watch`)",
                             {}});
    }
    const auto checked = resumes ? Result<void>() : check_staged_plan(*plan);
    if (!checked && checked.error().code != "NOTHING_TO_DO") {
        return report_error(terminal, checked.error());
    }
    for (const auto& feature : details->left_disabled) {
        terminal.write(
            fmt::format("{} stays disabled; add --eligible-leaders to enable it\n", feature));
    }
    if (!checked) {
        terminal.write(checked.error().message + "\n");
        return kExitDone;
    }
    const auto confirmed = confirm_irreversible(kNoDowngrade, options.yes || resumes, terminal);
    return confirmed ? follow_finalize(with_irreversible_accepted(request, *plan), details->changes,
                                       options.waiting, choice, terminal)
                     : report_error(terminal, confirmed.error());
}

}  // namespace ballast::cli
