#include "coordinator/operations/settings/settings_batches.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "common/document/secrets.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {
namespace {

std::string in_words(const BrokerSettings& settings) {
    std::vector<std::string> words;
    for (const auto& setting : settings) {
        words.push_back(setting.value
                            ? fmt::format("{}={}", setting.name,
                                          document::shown_value(setting.name, *setting.value))
                            : fmt::format("{} reset to its static value", setting.name));
    }
    return words.empty() ? "no restart is needed"
                         : fmt::format("{}, without a restart", fmt::join(words, ", "));
}

}  // namespace

Batch all_waiting(const Operation& operation) {
    Batch batch{.why = in_words(operation.work.document.settings)};
    for (const auto& node : operation.nodes) {
        if (node.turn == Turn::waiting) {
            batch.nodes.push_back(node.name);
        }
    }
    return batch;
}

void begin_spread(SettingsRollout& rollout) {
    rollout.has_spread = true;
    for (const auto& [broker, name, value] : rollout.replaced) {
        if (const agent_api::DynamicSetting removal{broker, name};
            std::ranges::count(rollout.overrides, removal) == 0) {
            rollout.overrides.push_back(removal);
        }
    }
}

std::optional<Batch> next_settings(Operation& operation, const SettingsParts& parts,
                                   const Situation& now) {
    auto batch = all_waiting(operation);
    auto& rollout = operation.work.document.rollout;
    parts.settings = {};
    note_errors_so_far(operation, parts.clients, now.view);
    begin_client_watch(operation, parts.clients);
    if (rollout.trial_node.empty()) {
        begin_spread(rollout);
        return batch;
    }
    const auto* const broker = find_node(now.view, rollout.trial_node);
    if (broker == nullptr || broker->state != node_state::kServing ||
        std::ranges::count(batch.nodes, broker->name) == 0) {
        give_up(operation, now.wall, kNodeFailed,
                rollout.trial_node +
                    " was to try the settings first, but is not serving; nothing was changed, so "
                    "apply them again");
        return std::nullopt;
    }
    // The plan's warning does not cover what has happened during a pause.
    if (const auto may = may_stop(now.view, {&broker->name, 1}, {});
        may.answer != Answer::yes && !operation.clients.is_repeated &&
        std::ranges::any_of(operation.nodes, [](const auto& node) { return node.tries > 0; })) {
        give_up(operation, now.wall, kNodeFailed,
                fmt::format("{} cannot be spared for another trial ({}); nothing was changed, so "
                            "apply the settings again",
                            broker->name, may.blockers.front().message));
        return std::nullopt;
    }
    for (const auto& setting : rollout.tried) {
        rollout.overrides.push_back({std::to_string(broker->id), setting.name});
    }
    return Batch{.nodes = {broker->name}, .why = batch.why + "; it tries them first"};
}

}  // namespace ballast::coordinator
