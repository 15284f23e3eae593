#include "coordinator/platform/kubernetes/pod_updates.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <cstdint>
#include <ranges>

#include "common/cluster/node_state.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"
#include "coordinator/platform/kubernetes/pod_templates.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

net::awaitable<std::vector<Notice>> PodUpdates::look(Inputs inputs,
                                                     const Platform::Coordinator& coordinator) {
    Outdated outdated;
    for (const auto& node : inputs.present.nodes.nodes) {
        co_await look_at_pod(inputs, node, outdated, coordinator);
    }
    std::vector<Notice> notices;
    if (!inputs.is_born) {
        co_return notices;
    }
    if (!std::ranges::all_of(std::views::values(inputs.objects.sets), is_observed)) {
        notices.push_back({.code = kPodsOutdated,
                           .message = "Kubernetes has not read the changed StatefulSets yet",
                           .outlook = Notice::Outlook::retried});
        co_return notices;
    }
    if (!outdated.changing.empty()) {
        notices.push_back(outdated_notice(outdated.changing, ", and are being updated", "",
                                          Notice::Outlook::retried));
    } else if (outdated.to_roll.empty()) {
        resizer_.forget();
    }
    if (!outdated.left.empty()) {
        notices.push_back(outdated_notice(
            outdated.left,
            ", but are stopped, on hold or not part of the current values, so no roll starts",
            "start or release them, or run `ballast roll`", Notice::Outlook::none));
    }
    if (auto notice = co_await follow_roll(inputs, std::move(outdated), coordinator)) {
        notices.push_back(*std::move(notice));
    }
    co_return notices;
}

net::awaitable<void> PodUpdates::look_at_pod(const Inputs& inputs, const ClusterNode& node,
                                             Outdated& outdated,
                                             const Platform::Coordinator& coordinator) {
    const auto found = inputs.objects.pods.find(node.name);
    const auto own_set = inputs.objects.sets.find(set_of(node));
    if (found == inputs.objects.pods.end() || own_set == inputs.objects.sets.end() ||
        found->second["metadata"].isMember("deletionTimestamp")) {
        co_return;
    }
    const auto& pod = found->second;
    const auto& set = own_set->second;
    const auto* const seen = find_node(coordinator.view(), node.name);
    const bool is_heard = seen != nullptr && is_fresh(coordinator.view(), seen->heard);
    const std::int64_t heap = is_heard ? seen->heap_bytes : 0;
    // Helm changes a StatefulSet before the coordinator of its values runs, which knows the window.
    const bool is_own = set["metadata"]["annotations"]["ballast.dev/values"] == checksum_;
    if (!is_outdated(set, pod)) {
        if (is_own && is_observed(set) && has_pending_resize(pod)) {
            co_await resizer_.resize(set, pod, node, inputs.present.document, heap);
        }
        co_return;
    }
    // A pod without a JVM has nothing to lose, and its StatefulSet would wait for it for ever.
    const bool never_started =
        pod["status"]["phase"] == "Pending" && !has_running_node(pod, node.role);
    const bool cannot_start = is_crash_looping(pod, node.role) ||
                              (is_heard && seen->state == node_state::kHeld && !seen->on_hold);
    if (never_started || (cannot_start && !inputs.is_image_refused)) {
        outdated.changing.push_back(node.name);
        if ((co_await replace_outdated(api_, inputs.present.nodes.cluster, node)).value_or(false)) {
            coordinator.tell(
                fmt::format("{}: its pod {} and is being recreated from the current chart",
                            node.name, never_started ? "never started" : "cannot start its JVM"));
        }
    } else if (inputs.is_image_refused) {
        co_return;
    } else if (is_own && co_await resizer_.resize(set, pod, node, inputs.present.document, heap)) {
        outdated.changing.push_back(node.name);
    } else if (is_own && !is_left_alone(coordinator.view(), node.name)) {
        outdated.to_roll.push_back(node.name);
    } else {
        outdated.left.push_back(node.name);
    }
}

net::awaitable<std::optional<Notice>> PodUpdates::follow_roll(
    const Inputs& inputs, Outdated outdated, const Platform::Coordinator& coordinator) {
    auto step = plan_pod_roll({.view = coordinator.view(),
                               .book = coordinator.book(),
                               .cluster = inputs.present.nodes,
                               .objects = inputs.objects,
                               .outdated = outdated.to_roll,
                               .origin = inputs.origin,
                               .window = window_,
                               .now = SystemClock().wall(),
                               .is_config_applied = inputs.is_config_applied});
    if (!step.cancel.empty()) {
        co_await coordinator.cancel(step.cancel);
    }
    if (!step.begin) {
        refusal_.clear();
    } else if (inputs.are_pods_fresh && outdated.changing.empty()) {
        const auto begun = co_await coordinator.begin(*std::move(step.begin));
        refusal_ = begun ? "" : begun.error().message;
    }
    co_return refusal_.empty()
        ? step.notice
        : outdated_notice(outdated.to_roll, ", and their roll has not started: " + refusal_,
                          "run `ballast health`", Notice::Outlook::retried);
}

}  // namespace ballast::coordinator
