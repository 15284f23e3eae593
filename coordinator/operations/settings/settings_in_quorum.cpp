// The dynamic settings that operations have left in the metadata quorum, and how to change them
// there.
#include <fmt/format.h>
#include <algorithm>
#include <ranges>

#include "coordinator/guard/risky_settings.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/settings/new_settings.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

namespace ballast::coordinator {

bool has_left_overrides(const Operation& operation) {
    const auto& rollout = operation.work.document.rollout;
    return is_over(operation.state) && !rollout.is_repair && !rollout.overrides.empty();
}

agent_api::DynamicSettings undone_overrides(const SettingsRollout& rollout) {
    auto changes = rollout.overrides;
    for (auto& change : changes) {
        for (const auto& [broker, name, value] : rollout.replaced) {
            // As for a cluster-wide value, nobody has consented to a return that can lose records.
            if (broker == change.broker && name == change.name &&
                (!rollout.has_spread || guard::setting_risk(name, {}, {}).empty())) {
                change.value = value;
            }
        }
    }
    return changes;
}

std::string note_on_failing_node(const Operation& operation, const ClusterView& view) {
    for (const auto& node : operation.nodes) {
        if (const auto* const seen = find_node(view, node.name);
            node.turn == Turn::in_hand && seen != nullptr && is_failing(view, *seen)) {
            return fmt::format("; {} is still down, and `ballast health` has the next step",
                               node.name);
        }
    }
    return {};
}

std::string outcome_of_undo(const Operation& operation, bool is_undone) {
    const auto& document = operation.work.document;
    if (!is_undone) {
        return "the settings could not be taken back; see `ballast health` and `ballast drift`";
    }
    if (!document.rollout.has_spread) {
        return "the settings were taken back, and no other broker got them";
    }
    return document.rollout.previous.size() == document.settings.size()
               ? "the settings were taken back"
               : "the settings were taken back, except those that protect records; see "
                 "`ballast diff`";
}

std::optional<StoreSettingsOrder> order_to_store(agent_api::DynamicSettings changes,
                                                 SettingsStore& store, const Situation& now) {
    auto brokers = nodes_of(now.view, Role::kafka);
    std::erase_if(brokers, [&](const NodeView* node) { return !is_fresh(now.view, node->heard); });
    if (brokers.empty() || now.now - store.ordered < std::chrono::seconds{1}) {
        return std::nullopt;
    }
    store.ordered = now.now;
    return StoreSettingsOrder{.node = brokers[store.tries++ % brokers.size()]->name,
                              .changes = std::move(changes)};
}

BrokerSettings settings_given(const OperationBook& book, std::string_view after) {
    BrokerSettings given;
    for (const auto& operation : book.all() | std::views::reverse) {
        if (operation.id == after) {
            break;
        }
        for (const auto& setting : operation.work.document.settings) {
            if (std::ranges::find(given, setting.name, &BrokerSetting::name) == given.end()) {
                given.push_back(setting);
            }
        }
    }
    std::erase_if(given, [](const BrokerSetting& setting) { return !setting.value; });
    return given;
}

}  // namespace ballast::coordinator
