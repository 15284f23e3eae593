#include "coordinator/admin/declared/group_steps.hpp"

#include "common/base/text.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/topic_plan.hpp"
#include "coordinator/admin/groups/group_alteration.hpp"

namespace ballast {
namespace {

// Returns whether the setting changes now.
bool may_change(PassSteps& steps, EntryMarks& marks, const std::string& group,
                const guard::SettingChange& setting, bool was_applied) {
    const auto harms = effects_of(guard::GroupChange{group, {setting}});
    if (harms.empty()) {
        return true;
    }
    if (steps.record().overrides.contains(group_path(group) + "/" + setting.name)) {
        steps.report().drift.push_back(
            fmt::format("group {}: {} is {} but its override is {}; it is not set back, because {}",
                        group, setting.name, setting.from, harms[0].to, harms[0].message));
        return false;
    }
    return marks.confirms(harms[0], was_applied);
}

Result<void> plan_group(PassSteps& steps, const document::DeclaredGroup& group,
                        const coordinator::GroupSettings& present, bool is_new_file) {
    auto& record = steps.record();
    const auto path = group_path(group.name);
    const auto known = record.objects.groups.find(group.name);
    const auto before = known == record.objects.groups.end() ? document::TextMap() : known->second;
    const auto own = coordinator::own_settings(present);
    TRY(const auto wanted,
        plan_group_change(group.name, present,
                          declared_settings(path, group.config, before, own, record)));
    EntryMarks marks(record, is_new_file, path, marks_of(group), group.confirm);
    guard::GroupChange change{.group = group.name};
    auto applied = group.config;
    for (const auto& setting : wanted.settings) {
        const auto& key = setting.name;
        if (may_change(steps, marks, group.name, setting,
                       setting.to && has_setting(before, key, *setting.to))) {
            change.settings.push_back(setting);
        } else if (before.contains(key)) {
            applied[key] = before.at(key);
        } else {
            applied.erase(key);
        }
    }
    for (const auto& [key, value] : own) {
        if (!group.config.contains(key) && !has_setting(before, key, value)) {
            steps.report().drift.push_back(fmt::format(
                "group {}: {} is set to {} but is not declared", group.name, key, value));
        }
    }
    const auto consent = marks.finish(steps.report());
    auto step = step_for("group " + group.name, "alter", "altered",
                         " (" + join(describe_group_change(change), ", ") + ")");
    step.record = [&record, name = group.name, applied] { record.objects.groups[name] = applied; };
    if (change.settings.empty()) {
        step.record();
        return {};
    }
    step.validate = [&steps, change] { return steps.kafka().validate(change); };
    for (const auto& effect : effects_of(change)) {
        step.spends.insert(mark_name(path, effect.key, effect.to));
    }
    steps.add(std::move(step), std::move(change), consent);
    return {};
}

}  // namespace

void plan_group_steps(PassSteps& steps, const document::Declarations& declared, bool is_new_file) {
    std::set<std::string> names;
    for (const auto& group : declared.groups) {
        names.insert(group.name);
    }
    std::erase_if(steps.record().objects.groups,
                  [&](const auto& group) { return !names.contains(group.first); });
    if (names.empty()) {
        return;
    }
    auto present = steps.kafka().read_groups({names.begin(), names.end()});
    if (!present) {
        steps.report().add_failure("the groups", present.error());
        return;
    }
    for (const auto& group : declared.groups) {
        if (const auto planned = plan_group(steps, group, (*present)[group.name], is_new_file);
            !planned) {
            steps.report().add_failure("group " + group.name, planned.error());
        }
    }
}

}  // namespace ballast
