#include "coordinator/cli/config/feature_command.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/reconcile/finalize_stages.hpp"

namespace ballast::cli {
namespace {

std::string feature_line(const Json::Value& change) {
    return coordinator::feature_change_text(change["key"].asString(), change["old"].asInt(),
                                            change["new"].asInt());
}

// The operation's history shows each change as it is made.
int follow_finalize(const Json::Value& request, const Json::Value& changes,
                    const Deadline& deadline, const ClusterChoice& choice, Terminal& terminal) {
    const int code = run_staged(request, choice, deadline, terminal);
    const Json::Value operation = terminal.result()["operation"];
    const auto& history = operation["history"];
    for (const auto& change : changes) {
        if (code == kExitDone ||
            std::any_of(history.begin(), history.end(), [&](const Json::Value& entry) {
                return entry["text"] == feature_line(change);
            })) {
            terminal.result()["changes"].append(change);
        }
    }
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
    Json::Value request;
    request["kind"] = "finalize-upgrade";
    request["eligible_leaders"] = options.eligible_leaders;
    request["reason"] = options.reason;
    const auto plan = plan_staged(request, choice);
    if (!plan) {
        return report_error(terminal, plan.error());
    }
    const auto& details = (*plan)["details"];
    const auto other = (*plan)["blocked_by"].asString();
    const auto earlier = unfinished_operation(request, choice);
    const bool resumes = !options.dry_run && earlier["id"] == other &&
                         earlier["goal"]["eligible_leaders"] == options.eligible_leaders;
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
    for (const auto& feature : details["left_disabled"]) {
        terminal.write(fmt::format("{} stays disabled; add --eligible-leaders to enable it\n",
                                   feature.asString()));
    }
    if (!checked) {
        terminal.write(checked.error().message + "\n");
        return kExitDone;
    }
    if (!options.dry_run) {
        return follow_finalize(request, details["changes"], options.deadline, choice, terminal);
    }
    terminal.result()["changes"] = details["changes"];
    for (const auto& change : details["changes"]) {
        terminal.write(feature_line(change) + " (dry run)\n");
    }
    return kExitDone;
}

}  // namespace ballast::cli
