#include "coordinator/operations/new_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "common/base/units.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/operation_book.hpp"
#include "coordinator/plan/evidence.hpp"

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

void look_at_broker(Operation& operation, OperationNode& node, Attention& all, const Situation& now,
                    Step& step) {
    auto& attention =
        all.nodes.try_emplace(node.name, Attention::Node{.moved = now.now}).first->second;
    const auto* const seen = find_node(now.view, node.name);
    if (seen == nullptr) {
        leave_out(operation, node, now.wall, "it is no longer part of the cluster");
        return;
    }
    if (seen->state != "SERVING") {
        leave_out(operation, node, now.wall,
                  "it is not serving and will apply the settings when it is");
        return;
    }
    if (attention.obeyed || operation.work.document.settings.empty()) {
        node.turn = Turn::done;
        node.ended = now.wall;
        return;
    }
    if (!attention.refusal.empty()) {
        give_up(operation, now.wall, kNodeRefused,
                fmt::format("{} rejected the settings: {}", node.name, attention.refusal));
        return;
    }
    if (now.now - attention.moved >= operation.progress_deadline) {
        give_up(
            operation, now.wall, kNoProgress,
            fmt::format(
                "{} has not applied the new settings after {}; run `ballast logs {}` to see why",
                node.name, format_duration(operation.progress_deadline), node.name));
        return;
    }
    step.waits.push_back({.code = "SETTINGS_NOT_TAKEN",
                          .message = fmt::format("{} is applying the new settings", node.name),
                          .node = node.name});
    attention.sent = now.now;
    step.orders.push_back({.kind = OrderKind::set,
                           .node = node.name,
                           .command_id = node.command_id,
                           .incarnation = {},
                           .reason = {},
                           .partitions = {},
                           .settings = operation.work.document.settings,
                           .broker = seen->id});
}

}  // namespace

std::optional<Batch> next_settings(Operation& operation, Attention& /*attention*/,
                                   const Situation& /*now*/, Step& /*step*/) {
    Batch batch{.nodes = {}, .why = in_words(operation.work.document.settings)};
    for (const auto& node : operation.nodes) {
        if (node.turn == Turn::waiting) {
            batch.nodes.push_back(node.name);
        }
    }
    if (batch.nodes.size() == operation.nodes.size()) {
        batch.nodes.resize(1);
    }
    return batch;
}

bool follow_new_settings(Operation& operation, Attention& attention, const Situation& now,
                         Step& step) {
    step.phases.clear();
    for (auto& node : operation.nodes) {
        if (node.turn == Turn::in_hand && acts(operation.state)) {
            look_at_broker(operation, node, attention, now, step);
        }
        step.phases.push_back(phase_of(node.turn));
    }
    return acts(operation.state) &&
           std::ranges::find(operation.nodes, Turn::in_hand, &OperationNode::turn) ==
               operation.nodes.end();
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
