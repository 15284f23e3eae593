#include "coordinator/admin/declared/group_steps.hpp"

#include "common/base/collect.hpp"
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

struct ValidSettings {
    guard::GroupChange change;
    std::set<std::string> rejected;
};

// Kafka rejects a request as a whole, so one wrong key would otherwise take the others with it.
Result<ValidSettings> valid_settings(PassSteps& steps, const std::string& group,
                                     const coordinator::GroupSettings& present,
                                     const TopicAlterOptions& options, bool is_valid) {
    const auto check = [&](const TopicAlterOptions& some) -> Result<guard::GroupChange> {
        TRY(auto change, plan_group_change(group, present, some));
        TRY_VOID(change.settings.empty() || is_valid
                     ? Result<void>()
                     : steps.kafka().validate_groups({&change, 1}).front());
        return change;
    };
    auto whole = check(options);
    if (whole) {
        return ValidSettings{.change = *std::move(whole), .rejected = {}};
    }
    if (whole.error().kind != ErrorKind::invalid && whole.error().kind != ErrorKind::refused) {
        return std::unexpected(whole.error());
    }
    ValidSettings valid;
    TopicAlterOptions accepted{.unset = options.unset};
    for (const auto& [key, value] : options.config) {
        if (const auto alone = check({.config = {{key, value}}})) {
            accepted.config[key] = value;
        } else {
            steps.report().add_failure("group " + group, alone.error());
            valid.rejected.insert(key);
        }
    }
    TRY(valid.change, check(accepted));
    return valid;
}

document::TextMap applied_settings(const AppliedRecord& record, const std::string& group) {
    const auto known = record.objects.groups.find(group);
    return known == record.objects.groups.end() ? document::TextMap() : known->second;
}

TopicAlterOptions wanted_settings(const AppliedRecord& record, const document::DeclaredGroup& group,
                                  const coordinator::GroupSettings& present) {
    return declared_settings(group_path(group.name), group.config,
                             applied_settings(record, group.name),
                             coordinator::own_settings(present), record);
}

// The groups whose changes Kafka accepts as a whole. Only the others need requests of their own.
std::set<std::string> valid_groups(PassSteps& steps, const document::Declarations& declared,
                                   std::map<std::string, coordinator::GroupSettings>& present) {
    constexpr std::size_t kGroupsAtOnce = 200;
    std::vector<guard::GroupChange> changes;
    for (const auto& group : declared.groups) {
        const auto& settings = present[group.name];
        auto change = plan_group_change(group.name, settings,
                                        wanted_settings(steps.record(), group, settings));
        if (change && !change->settings.empty()) {
            changes.push_back(*std::move(change));
        }
    }
    std::set<std::string> valid;
    for (std::size_t first = 0; first < changes.size(); first += kGroupsAtOnce) {
        const auto some =
            std::span(changes).subspan(first, std::min(kGroupsAtOnce, changes.size() - first));
        const auto outcomes = steps.kafka().validate_groups(some);
        for (std::size_t i = 0; i < some.size(); ++i) {
            if (outcomes[i]) {
                valid.insert(some[i].group);
            }
        }
    }
    return valid;
}

// Returns false if some settings were rejected.
Result<bool> plan_group(PassSteps& steps, const document::DeclaredGroup& group,
                        const coordinator::GroupSettings& present, bool is_new_file,
                        bool is_valid) {
    auto& record = steps.record();
    const auto path = group_path(group.name);
    const auto before = applied_settings(record, group.name);
    const auto own = coordinator::own_settings(present);
    TRY(const auto valid, valid_settings(steps, group.name, present,
                                         wanted_settings(record, group, present), is_valid));
    EntryMarks marks(record, is_new_file, path, marks_of(group), group.confirm);
    guard::GroupChange change{.group = group.name};
    auto applied = group.config;
    auto unchanged = valid.rejected;
    for (const auto& setting : valid.change.settings) {
        if (may_change(steps, marks, group.name, setting,
                       setting.to && has_setting(before, setting.name, *setting.to))) {
            change.settings.push_back(setting);
        } else {
            unchanged.insert(setting.name);
        }
    }
    for (const auto& key : unchanged) {
        if (before.contains(key)) {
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
        return valid.rejected.empty();
    }

    for (const auto& effect : effects_of(change)) {
        step.spends.insert(mark_name(path, effect.key, effect.to));
    }
    steps.add(std::move(step), std::move(change), consent);
    return valid.rejected.empty();
}

}  // namespace

std::set<std::string> plan_group_steps(PassSteps& steps, const document::Declarations& declared,
                                       bool is_new_file) {
    auto names = to_set(declared.groups, &document::DeclaredGroup::name);
    std::erase_if(steps.record().objects.groups,
                  [&](const auto& group) { return !names.contains(group.first); });
    if (names.empty()) {
        return {};
    }
    auto present = steps.kafka().read_groups({names.begin(), names.end()});
    if (!present) {
        steps.report().add_failure("the groups", present.error());
        return names;
    }
    const auto valid = valid_groups(steps, declared, *present);
    for (const auto& group : declared.groups) {
        const auto planned = plan_group(steps, group, (*present)[group.name], is_new_file,
                                        valid.contains(group.name));
        if (!planned) {
            steps.report().add_failure("group " + group.name, planned.error());
        } else if (*planned) {
            names.erase(group.name);
        }
    }
    return names;
}

}  // namespace ballast
