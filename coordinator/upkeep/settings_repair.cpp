#include "coordinator/upkeep/settings_repair.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>

#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/agents/min_isr_cache.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/guard/risky_settings.hpp"
#include "coordinator/operations/settings/new_settings.hpp"
#include "coordinator/plan/changes/settings_trial.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"
#include "coordinator/upkeep/settings_plan.hpp"

namespace ballast::coordinator {
namespace {

bool names_setting(const BrokerSettings& settings, const std::string& name) {
    return std::ranges::count(settings, name, &BrokerSetting::name) > 0;
}

// Only a broker can resolve a reference, so its file must supply that value.
std::optional<std::string> literal_value(const BrokerSettings& settings, const std::string& name) {
    const auto found = std::ranges::find(settings, name, &BrokerSetting::name);
    return found == settings.end() || found->value.value_or("").contains("${") ? std::nullopt
                                                                               : found->value;
}

// The value that a repair has replaced is the harmful one, so it does not count.
bool is_earlier_value(const BrokerSetting& setting, const OperationBook& book) {
    bool is_earlier = false;
    for (const auto& operation : book.all()) {
        const auto& change = operation.work.document;
        if (change.before.empty() || !names_setting(change.settings, setting.name)) {
            continue;
        }
        const auto before = document::read_accepted(change.before, "");
        if (before && literal_value(documented_settings(*before), setting.name) == setting.value) {
            is_earlier = !change.rollout.is_repair;
        }
    }
    return is_earlier;
}

bool can_lose_records(const std::string& name) {
    return !guard::setting_risk(name, {}, {}).empty();
}

bool can_be_killed_by_setting(const NodeView& node) {
    constexpr auto kCauses =
        std::to_array<std::string_view>({"OUT_OF_MEMORY", "KERNEL_OUT_OF_MEMORY", "FAILED",
                                         "CONFIG_REFUSED", "LIMIT_REACHED", "CRASH_LOOP"});
    return std::ranges::count(kCauses, node.crash.empty()
                                           ? node.code
                                           : node.crash.substr(0, node.crash.find(':'))) > 0;
}

// The agent masks a secret, so that cannot be set again.
agent_api::DynamicSetting restorable(agent_api::DynamicSetting setting) {
    if (setting.value.value_or("").contains(document::kSecretShown)) {
        setting.value.reset();
    }
    return setting;
}

// A repair takes nothing back, so it only has to remove the overrides.
void make_repair(SettingsRollout& rollout) {
    agent_api::DynamicSettings overrides;
    for (const auto& one : rollout.replaced) {
        overrides.push_back({one.broker, one.name});
    }
    rollout = {.is_repair = true, .overrides = std::move(overrides)};
}

bool concerns_security(std::string_view name) {
    return name.contains("ssl.") || name.contains("sasl.") || name.contains("principal") ||
           name.contains("security") || name.ends_with("listeners");
}

}  // namespace

void plan_settings_repair(DocumentChange& change, const document::Document& from,
                          const document::Document& to, const ClusterView& view,
                          const OperationBook& book) {
    if (!change.refused.empty() || !has_crashing_broker(view)) {
        return;
    }
    // A failed disk or a kill is no reason to do without the trial.
    const bool is_urgent =
        std::ranges::any_of(nodes_of(view, Role::kafka), [&](const NodeView* node) {
            return is_crashing(view, *node) && can_be_killed_by_setting(*node);
        });
    if (!change.settings.empty()) {
        if (is_urgent && change.blocks_writes.empty() &&
            std::ranges::all_of(change.settings,
                                [&](const auto& one) { return is_earlier_value(one, book); }) &&
            !change.rollout.previous.empty()) {
            make_repair(change.rollout);
            change.warnings = {
                "a broker has crashed, so all brokers get these earlier values at once"};
        }
        return;
    }
    const bool can_try = std::ranges::any_of(nodes_of(view, Role::kafka), &NodeView::ready) &&
                         (!has_controllers(view) || has_fresh_quorum(view));
    const auto given = settings_given(book);
    const auto wanted = documented_settings(to);
    for (const auto& changed : changed_settings(from, to)) {
        const auto name = as_kafka_takes_it(changed).name;
        const BrokerSetting setting{name, literal_value(wanted, name)};
        if (names_setting(given, name) && !names_setting(change.settings, name) &&
            !can_lose_records(name) &&
            (!can_try || (is_urgent && is_earlier_value(setting, book)))) {
            change.settings.push_back(setting);
            change.rollout.is_repair = true;
        }
    }
}

void take_settings(const DocumentChange& change, OperationRequest& request) {
    constexpr std::chrono::seconds kTaken{30};
    constexpr std::chrono::minutes kRepaired{5};
    auto& work = request.work;
    work.document.settings = change.settings;
    work.document.rollout = change.rollout;
    request.warning = join(change.warnings, "; ");
    if (change.restarts_nothing()) {
        work.kind = work.kind == OperationKind::apply ? OperationKind::settings : work.kind;
        request.progress_deadline = change.rollout.is_repair ? kRepaired : kTaken;
    }
}

std::vector<SettingDrift> stored_drift(const agent_api::DynamicSettings& stored,
                                       const BrokerSettings& configured, const BrokerSettings& own,
                                       const ClusterView& view) {
    BrokerSettings wanted;
    std::ranges::transform(configured, std::back_inserter(wanted), as_kafka_takes_it);
    std::vector<SettingDrift> found;
    for (const auto& [broker, name, value] : stored) {
        const auto* const node =
            find_broker(view, static_cast<int>(parse_integer(broker).value_or(-1)));
        if (!is_own(wanted, {name, value}) &&
            (broker.empty() ? !is_own(own, {name, value}) : node != nullptr)) {
            found.push_back({.node = node == nullptr ? "" : node->name,
                             .name = name,
                             .value = value.value_or(""),
                             .document = document::shown_value(
                                 name, literal_value(wanted, name).value_or(""))});
        }
    }
    return found;
}

void replace_drift(DocumentChange& change, const std::vector<SettingVerdict>& verdicts,
                   const agent_api::DynamicSettings& stored, const ClusterView& view) {
    for (const auto& verdict : verdicts) {
        const auto& [name, wanted] = verdict.setting;
        std::set<std::string> values;
        if (verdict.drift) {
            values.insert(*verdict.drift);
        }
        for (const auto& one : stored) {
            if (one.name == name && !one.broker.empty() &&
                find_broker(view, static_cast<int>(parse_integer(one.broker).value_or(-1))) !=
                    nullptr) {
                change.rollout.replaced.push_back(restorable(one));
                values.insert(one.value.value_or(""));
            }
        }
        for (const auto& value : values) {
            change.differences.push_back(
                {.what = fmt::format("{} (set by hand): {} -> {}", name, printable(value),
                                     wanted.value_or("(default)")),
                 .restarts = "none",
                 .may_lose = !guard::setting_risk(name, value, wanted).empty(),
                 .less_secure = concerns_security(name) && value != wanted,
                 .parts = {.key = name, .before = value, .after = wanted.value_or("(default)")}});
        }
    }
}

Result<DocumentChange> plan_reset(const std::vector<std::string>& keys,
                                  const agent_api::DynamicSettings& stored,
                                  const document::Document& present, const ClusterView& view) {
    const auto configured = documented_settings(present);
    DocumentChange change;
    for (const auto& key : std::set(keys.begin(), keys.end())) {
        if (key == kMinIsrKey) {
            return fail(ErrorKind::refused,
                        "a reset of min.insync.replicas can block writes; change it with `ballast "
                        "apply` or `ballast kafka configs`",
                        "SETTING_REFUSED");
        }
        const auto wanted =
            document::is_secret(key) ? std::nullopt : literal_value(configured, key);
        const auto known = change.differences.size();
        for (const auto& [broker, name, value] : stored) {
            if (name != key || (broker.empty() && is_own(configured, {name, value}))) {
                continue;
            }
            if (broker.empty()) {
                change.settings.push_back({name, wanted});
            } else {
                change.rollout.replaced.push_back(restorable({broker, name, value}));
            }
            // Without its override, a broker may fall back to an older value in its file.
            change.differences.push_back(
                {.what = fmt::format("{}: {} -> {}", name, value.value_or(""),
                                     wanted.value_or("(default)")),
                 .restarts = "none",
                 .may_lose =
                     !guard::setting_risk(name, value, broker.empty() ? wanted : std::nullopt)
                          .empty(),
                 .less_secure = concerns_security(name),
                 .parts = {.key = name}});
        }
        if (change.differences.size() == known) {
            return fail(
                ErrorKind::refused,
                fmt::format("no dynamic value of {} differs from the cluster configuration; "
                            "`ballast drift` lists those that do",
                            printable(key)),
                "NOTHING_TO_DO");
        }
    }
    for (const auto* const broker : nodes_of(view, Role::kafka)) {
        if (is_fresh(view, broker->heard)) {
            change.nodes.push_back(broker->name);
        }
    }
    // An earlier crash does not count: the value that is removed may be what has ended it.
    if (!brokers_killed_by_settings(view).empty() ||
        std::ranges::none_of(nodes_of(view, Role::kafka), &NodeView::ready)) {
        make_repair(change.rollout);
    }
    return change;
}

BrokerSettings settings_after_reset(const DocumentChange& reset,
                                    const agent_api::DynamicSettings& stored) {
    auto after = reset.settings;
    for (const auto& one : reset.rollout.replaced) {
        if (!names_setting(after, one.name)) {
            const auto shared = std::ranges::find_if(stored, [&](const auto& other) {
                return other.broker.empty() && other.name == one.name;
            });
            after.push_back(
                {one.name, shared == stored.end() ? std::nullopt : restorable(*shared).value});
        }
    }
    return after;
}

void plan_reset_trial(DocumentChange& reset, const std::vector<SettingVerdict>& verdicts,
                      const ClusterView& view) {
    plan_trial(reset, verdicts, view);
    // It changes no other cluster-wide value, so no other one has to return.
    std::erase_if(reset.rollout.previous,
                  [&](const auto& one) { return !names_setting(reset.settings, one.name); });
}

std::vector<const NodeView*> brokers_killed_by_settings(const ClusterView& view) {
    auto brokers = nodes_of(view, Role::kafka);
    std::erase_if(brokers, [&](const NodeView* node) {
        return !is_failing(view, *node) || !can_be_killed_by_setting(*node);
    });
    return brokers;
}

std::optional<Notice> suspect_settings(const agent_api::DynamicSettings& stored,
                                       const document::Document& present, const ClusterView& view) {
    const auto brokers = brokers_killed_by_settings(view);
    const auto configured = documented_settings(present);
    std::set<std::string> values;
    std::set<std::string> by_hand;
    bool has_own = false;
    for (const auto& [broker, name, value] : stored) {
        const auto applies = [&](const NodeView* node) {
            return broker.empty() || broker == std::to_string(node->id);
        };
        if (std::ranges::none_of(brokers, applies) || can_lose_records(name) ||
            name.contains(".throttled.") || name == "cordoned.log.dirs") {
            continue;
        }
        values.insert(printable(name + "=" + value.value_or("")));
        if (broker.empty() && is_own(configured, {name, value})) {
            has_own = true;
        } else {
            by_hand.insert(name);
        }
    }
    if (values.empty()) {
        return std::nullopt;
    }
    std::vector<std::string> steps;
    if (!by_hand.empty()) {
        // A key is somebody's text, so only a plain one becomes part of a command.
        const auto& first = *by_hand.begin();
        const bool is_plain =
            first.find_first_not_of("abcdefghijklmnopqrstuvwxyz.") == std::string::npos;
        steps.push_back(fmt::format(
            "if a value that was set by hand is the cause, run `ballast drift reset {}`",
            by_hand.size() == 1 && is_plain ? first : "KEY"));
    }
    if (has_own) {
        steps.push_back("if a configured value is the cause, restore the earlier one and " +
                        remedy(view.own.deployment, Remedy::apply_correction));
    }
    return Notice{.code = "DYNAMIC_SETTINGS_SUSPECTED",
                  .message = fmt::format(
                      "{} crashed with dynamic settings that a restart does not remove: {}",
                      brokers.size() == 1 ? brokers.front()->name : "several brokers",
                      fmt::join(values, ", ")),
                  .next_step = join(steps, "; "),
                  .degrades = true};
}

}  // namespace ballast::coordinator
