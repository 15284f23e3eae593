#include "coordinator/platform/kubernetes/pod_roll.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <optional>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "common/base/advice.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"
#include "coordinator/platform/kubernetes/pod_templates.hpp"

namespace ballast::coordinator {
namespace {

using enum Notice::Outlook;

// An autoscaler needs time to add a machine, and Helm's default timeout is five minutes.
constexpr std::chrono::minutes kNewPodPatience{3};
constexpr const char* kRollByHand = "run `ballast roll` to replace them now";

std::string pod_digest(const std::string& text) {
    return sha256_hex(text).substr(0, 12);
}

// Names the present templates of all StatefulSets.
std::string templates_of(const PodObjects& objects) {
    std::string revisions;
    for (const auto& set : std::views::values(objects.sets)) {
        revisions += set["status"]["updateRevision"].asString() + "\n";
    }
    return "pods " + pod_digest(revisions);
}

// Null unless the node has a pod with the present template.
const Json::Value* updated_pod(const PodObjects& objects, const ClusterNode& node) {
    const auto pod = objects.pods.find(node.name);
    const auto set = objects.sets.find(set_of(node));
    return pod == objects.pods.end() || set == objects.sets.end() ||
                   is_outdated(set->second, pod->second)
               ? nullptr
               : &pod->second;
}

bool is_chart_roll(const Operation* operation) {
    return operation != nullptr && operation->by == kByChart && operation->parent.empty() &&
           operation->work.kind == OperationKind::roll;
}

// Null if the chart has started another operation since.
const Operation* last_chart_roll(const OperationBook& book) {
    for (const auto& operation : std::views::reverse(book.all())) {
        if (operation.by == kByChart && operation.parent.empty()) {
            return is_chart_roll(&operation) ? &operation : nullptr;
        }
    }
    return nullptr;
}

bool was_cancelled_by_hand(const Operation& roll) {
    return roll.state == OperationState::cancelled &&
           std::ranges::none_of(roll.history, [](const OperationEntry& entry) {
               return entry.text.ends_with(fmt::format(": by {}", kByChart));
           });
}

// The first pod that has the present template and does not run.
std::optional<Notice> failing_pod_notice(const PodRollFacts& facts) {
    for (const auto& node : facts.cluster.nodes) {
        const auto* const pod = updated_pod(facts.objects, node);
        const auto why = pod == nullptr ? "" : why_not_running(*pod, node.role, facts.now);
        if (why.empty()) {
            continue;
        }
        const auto created =
            parse_rfc3339((*pod)["metadata"]["creationTimestamp"].asString()).value_or(facts.now);
        return Notice{
            .code = kPodsOutdated,
            .message = fmt::format("no further pod is replaced, because the pod of {} has the "
                                   "new template and does not run: {}",
                                   node.name, why),
            .next_step =
                "if your values are the cause, correct or revert them and run `helm "
                "upgrade` with -f; the coordinator then recreates that pod",
            .degrades = true,
            .outlook = facts.now - created >= kNewPodPatience ? refused : retried};
    }
    return std::nullopt;
}

// The nodes that the roll would not touch, and that should serve but do not.
std::vector<std::string> unready_others(const PodRollFacts& facts) {
    std::vector<std::string> names;
    for (const auto& node : facts.cluster.nodes) {
        const auto pod = facts.objects.pods.find(node.name);
        if (std::ranges::count(facts.outdated, node.name) == 0 &&
            !is_left_alone(facts.view, node.name) &&
            (pod == facts.objects.pods.end() || !is_pod_ready(pod->second) ||
             pod->second["metadata"].isMember("deletionTimestamp"))) {
            names.push_back(node.name);
        }
    }
    return names;
}

// Their JVMs serve, so only a roll may replace them, but it need not wait for the window.
std::vector<std::string> pods_to_repair(const PodRollFacts& facts) {
    std::vector<std::string> names;
    std::ranges::copy_if(facts.outdated, std::back_inserter(names), [&](const std::string& name) {
        const auto role = facts.cluster.named(name)->role;
        const auto& pod = facts.objects.pods.at(name);
        return !unready_sidecar(pod, role).empty() &&
               !why_not_running(pod, role, facts.now).empty();
    });
    return names;
}

// One pod at a time, so that a template that cannot run costs only one.
OperationRequest roll_request(const PodRollFacts& facts, std::vector<std::string> nodes) {
    std::string pods;
    for (const auto& name : nodes) {
        pods += facts.objects.pods.at(name)["metadata"]["uid"].asString() + "\n";
    }
    OperationRequest request;
    request.subject = templates_of(facts.objects) + " " + pod_digest(pods);
    request.work.options = {.nodes = std::move(nodes), .max_parallel = 1};
    return request;
}

// A role waits as a whole, because its nodes must not differ for long, as in having a rack.
PodRollFacts without_refused_roles(PodRollFacts facts, const RollPlan& plan) {
    for (const auto& blocker : plan.refused) {
        if (const auto* const refused_node = facts.cluster.named(blocker.node)) {
            std::erase_if(facts.outdated, [&](const std::string& name) {
                return facts.cluster.named(name)->role == refused_node->role;
            });
        }
    }
    return facts;
}

PodRollStep report_outdated(const PodRollFacts& facts, const std::string& rest,
                            std::string next_step, Notice::Outlook outlook) {
    return {.notice = outdated_notice(facts.outdated, rest, std::move(next_step), outlook)};
}

bool is_window_closed(const PodRollFacts& facts) {
    return facts.window && !facts.window->is_open(facts.now);
}

// Empty if the window is open, or if a pod needs a repair.
std::optional<PodRollStep> wait_for_window(const PodRollFacts& facts) {
    if (!facts.window || !is_window_closed(facts) || !pods_to_repair(facts).empty()) {
        return std::nullopt;
    }
    return report_outdated(
        facts, fmt::format(" until the maintenance window {} UTC", facts.window->text()),
        kRollByHand, scheduled);
}

// NOLINTNEXTLINE(misc-no-recursion): each call has fewer roles
PodRollStep begin_roll(const PodRollFacts& facts) {
    const bool is_closed = is_window_closed(facts);
    const auto broken = is_closed ? pods_to_repair(facts) : std::vector<std::string>();
    auto request = roll_request(facts, broken.empty() ? facts.outdated : broken);
    if (const auto* const last = last_chart_roll(facts.book); last != nullptr &&
                                                              last->state == OperationState::done &&
                                                              last->subject == request.subject) {
        return report_outdated(
            facts, fmt::format(", because {} did not replace them", last->id),
            fmt::format("{}; `ballast operations explain {}` may show why", kRollByHand, last->id),
            refused);
    }
    auto& options = request.work.options;
    const auto plan = plan_roll(facts.view, options);
    bool is_safe = plan.refused.empty();
    options = is_safe ? options : with_consent(options);
    if (!is_safe && plan_roll(facts.view, options).refused.empty()) {
        const ChartConsent consent(facts.origin, facts.book, OperationKind::roll,
                                   templates_of(facts.objects));
        if (!consent.covers(Risk::unavailable)) {
            if (const auto rest = without_refused_roles(facts, plan);
                !rest.outdated.empty() && rest.outdated != facts.outdated) {
                return begin_roll(rest);
            }
            return report_outdated(
                facts, ", and replacing them causes downtime: " + plan.refused.front().message,
                fmt::format("{}; or run `ballast roll {}`", consent.advice({Risk::unavailable}),
                            flag_for(Risk::unavailable)),
                none);
        }
        is_safe = true;
    }
    // The state of the cluster may be not known yet, and with it the need for a consent.
    if (!is_safe && (!is_closed || !broken.empty() || plan.refused.front().unknown)) {
        return report_outdated(
            facts, ", and are replaced once that is safe: " + plan.refused.front().message,
            "run `ballast health`", retried);
    }
    if (auto waiting = wait_for_window(facts)) {
        return *std::move(waiting);
    }
    auto step = report_outdated(facts, ", and their roll is about to start", "", retried);
    step.begin = std::move(request);
    return step;
}

}  // namespace

Notice outdated_notice(const std::vector<std::string>& nodes, const std::string& rest,
                       std::string next_step, Notice::Outlook outlook) {
    return {.code = kPodsOutdated,
            .message =
                fmt::format("the pods of {} have an earlier template{}", join(nodes, ", "), rest),
            .next_step = std::move(next_step),
            .outlook = outlook};
}

PodRollStep plan_pod_roll(const PodRollFacts& facts) {
    const auto templates = templates_of(facts.objects);
    const auto* const active = facts.book.active();
    if (is_chart_roll(active) && !active->subject.starts_with(templates)) {
        // It would restart nodes that need no new pod any more, also outside the window.
        return {.cancel = active->state == OperationState::cancelling ? "" : active->id};
    }
    if (facts.outdated.empty() && !is_chart_roll(active)) {
        return {};
    }
    if (auto notice = failing_pod_notice(facts)) {
        return {.notice = std::move(notice)};
    }
    if (facts.outdated.empty()) {
        return {};
    }
    if (active != nullptr) {
        // Another operation may never end by itself, and Helm need not wait for it.
        if (auto waiting = is_chart_roll(active) ? std::nullopt : wait_for_window(facts)) {
            return *std::move(waiting);
        }
        return report_outdated(
            facts,
            fmt::format(is_chart_roll(active) ? fmt::runtime(", and {} is replacing them")
                                              : fmt::runtime(", and wait for {}"),
                        active->id),
            "run `ballast operations explain " + active->id + "`", retried);
    }
    if (const auto* const last = last_chart_roll(facts.book);
        last != nullptr && last->subject.starts_with(templates) && was_cancelled_by_hand(*last)) {
        return report_outdated(facts, fmt::format(", because {} was cancelled", last->id),
                               std::string(kRollByHand) + ", or revert your values", refused);
    }
    // A template and a configuration that came together may need each other.
    if (!facts.is_config_applied) {
        return report_outdated(facts, ", and wait for the chart's other changes", kRollByHand,
                               retried);
    }
    if (const auto others = unready_others(facts); !others.empty()) {
        return report_outdated(facts,
                               ", and wait until these pods are Ready: " + join(others, ", "),
                               kRollByHand, retried);
    }
    return begin_roll(facts);
}

Result<void> check_new_pods(const PodObjects& objects, const ClusterNodes& cluster,
                            const ClusterNode& next) {
    // With this code, the operation halts at its progress deadline instead of trying for ever.
    constexpr const char* kCode = "NOT_CARRIED_OUT";
    if (updated_pod(objects, next) != nullptr) {
        return {};
    }
    for (const auto& node : cluster.nodes) {
        const auto* const pod = set_of(node) == set_of(next) ? updated_pod(objects, node) : nullptr;
        if (pod == nullptr) {
            continue;
        }
        if (const auto name = unready_sidecar(*pod, node.role); !name.empty()) {
            return fail(
                ErrorKind::refused,
                fmt::format("the container {} is not ready in the new pod of {}", name, node.name),
                kCode);
        }
        // While the kubelet pulls a sidecar's image, it does not report that the JVM runs.
        if ((*pod)["status"]["phase"] == "Pending" && (*pod)["spec"].isMember("nodeName")) {
            return fail(ErrorKind::refused,
                        "not all containers have started in the new pod of " + node.name, kCode);
        }
    }
    return {};
}

}  // namespace ballast::coordinator
