// The preview of a cluster configuration, with its settings, members and declarations.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast {
namespace {

std::string change_in_words(const api::DiffChange& change) {
    const auto in_units = [&](const api::Maybe<std::string>& value) {
        return setting_in_units(change.key, *value);
    };
    const auto shown = [&](const api::Maybe<std::string>& value) {
        return in_units(value).empty() ? value.optional().value_or("default") : in_units(value);
    };
    return in_units(change.old).empty() && in_units(change.new_).empty()
               ? change.what
               : fmt::format("{} ({} -> {})", change.what, shown(change.old), shown(change.new_));
}

api::Names change_row(const api::DiffChange& change) {
    static const std::map<std::string, std::string> kRoles{{"kafka", "brokers"},
                                                           {"zookeeper", "ZooKeeper servers"},
                                                           {"controller", "controllers"},
                                                           {"all", "all nodes"},
                                                           {"none", "none"}};
    const auto found = kRoles.find(change.restarts);
    return {change_in_words(change) + (change.may_lose_records ? " (records may be lost)" : ""),
            *change.restarts_controllers ? "brokers and controllers"
            : found == kRoles.end()      ? "refused"
                                         : found->second};
}

// The message of a setting's effect begins with its change.
guard::Effects with_units(guard::Effects effects, const api::Diff& diff) {
    for (auto& effect : effects) {
        const auto change = std::ranges::find(diff.changes, effect.key, &api::DiffChange::key);
        if (effect.risk() == Risk::loss && change != diff.changes.end()) {
            effect.message.replace(0, change->what.size(), change_in_words(*change));
        }
    }
    return effects;
}

void add_lines(api::Names& lines, std::string_view label, const api::Names& more) {
    for (const auto& line : more) {
        lines.push_back(fmt::format("{}{}", label, line));
    }
}

void add_declarations(Preview& preview, const api::DeclarationReport& report) {
    add_lines(preview.summary, "planned: ", report.done);
    add_lines(preview.summary, "later: ", report.waiting);
    add_lines(preview.summary, "override: ", *report.overrides);
    add_lines(preview.summary, "drift: ", report.drift);
    add_lines(preview.warnings, "", *report.warnings);
    for (auto effect : *report.effects) {
        effect.needs_consent = false;
        if (effect.kind == to_string(guard::EffectKind::loses_records)) {
            preview.losses.push_back(effect_of_message(effect).description());
        }
        effect.risk = "";
        preview.effects.edit().push_back(std::move(effect));
    }
    for (const auto& line : report.refused) {
        preview.refusals.push_back({"DECLARATION_REFUSED", line});
    }
}

bool changes_nothing(const api::Diff& diff) {
    const auto& report = diff.declarations;
    return diff.changes.empty() &&
           (!report.is_set() ||
            (*report->compared && report->done.empty() && report->waiting.empty()));
}

}  // namespace

Preview diff_preview(const api::Diff& diff, const guard::Effects& effects) {
    Preview preview{.steps = *diff.steps,
                    .restarts = *diff.restarted_nodes,
                    .notes = *diff.notes,
                    .warnings = *diff.validation_warnings};
    if (changes_nothing(diff)) {
        add_objection(preview, Objection{"NOTHING_TO_DO", "no changes"});
    } else if (!diff.changes.empty()) {
        add_table(preview, {{"Change", "Restarts"}, to_vector(diff.changes, change_row)});
    }
    if (!preview.steps.empty()) {
        preview.summary.push_back(fmt::format(
            "The change takes {} steps, each with a rolling restart.", preview.steps.size()));
    }
    std::ranges::copy_if(*diff.warnings, std::back_inserter(preview.warnings),
                         [&](const auto& line) {
                             return std::ranges::count(effects, line, &guard::Effect::message) == 0;
                         });
    for (const auto& line : diff.refused) {
        add_objection(preview, Objection{"NOT_WHILE_IT_RUNS", line});
    }
    for (const auto& line : *diff.not_installed) {
        add_objection(preview, Objection{"KAFKA_MISSING", line});
    }
    for (const auto& change : diff.changes) {
        if (!change.cuts_off->empty()) {
            preview.warnings.push_back(fmt::format(
                "clients of listener {} will be disconnected until they use its new settings",
                join(*change.cuts_off, ", ")));
        }
    }
    add_effects(preview, with_units(effects, diff));
    add_declarations(preview, *diff.declarations);
    return preview;
}

}  // namespace ballast
