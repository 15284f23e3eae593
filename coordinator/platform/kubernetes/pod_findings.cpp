#include "coordinator/platform/kubernetes/pod_findings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/kubernetes/lost_machines.hpp"

namespace ballast::coordinator {
namespace {

std::optional<WallTime> time_in(const Json::Value& text) {
    const auto time = parse_rfc3339(text.asString());
    return time ? std::optional<WallTime>(*time) : std::nullopt;
}

// Brokers stop first, then those that are voters too, then dedicated controllers, then ZooKeeper.
int stopping_order(const ClusterNodes& cluster, const ClusterNode& node) {
    return node.role == Role::zookeeper       ? 3
           : node.role == Role::controller    ? 2
           : node.id < cluster.voting_brokers ? 1
                                              : 0;
}

constexpr std::array kStatusLists{"initContainerStatuses", "containerStatuses"};

// The reason that Kubernetes gives, or nothing.
std::string why_waiting(const Json::Value& pod) {
    const auto& status = pod["status"];
    for (const auto& condition : status["conditions"]) {
        if (condition["type"] == "PodScheduled" && condition["status"] == "False") {
            return "it cannot be scheduled: " + condition["message"].asString();
        }
    }
    for (const auto* const kind : kStatusLists) {
        for (const auto& container : status[kind]) {
            const auto reason = container["state"]["waiting"]["reason"].asString();
            const auto output = container["lastState"]["terminated"]["message"].asString();
            if (!reason.empty() && reason != "PodInitializing" && reason != "ContainerCreating") {
                const auto detail =
                    output.empty() ? container["state"]["waiting"]["message"].asString() : output;
                return fmt::format("its container {} is in {}: {}", container["name"].asString(),
                                   reason, detail.substr(0, detail.find('\n')));
            }
        }
    }
    return {};
}

// Empty if nothing is wrong with it.
std::string why_stuck(const Json::Value& claim, WallTime now) {
    constexpr std::chrono::minutes kUsualResize{5};
    if (claim["metadata"].isMember("deletionTimestamp")) {
        return "it is Terminating, so its data is lost when its pod is next recreated";
    }
    if (claim["status"]["phase"] == "Lost") {
        return "its volume no longer exists";
    }
    for (const auto& condition : claim["status"]["conditions"]) {
        const auto type = condition["type"].asString();
        const bool is_slow =
            now - time_in(condition["lastTransitionTime"]).value_or(now) > kUsualResize;
        if (type.contains("Resiz") && (is_slow || type.ends_with("Error"))) {
            return fmt::format("its expansion has not finished ({}: {})", type,
                               condition["message"].asString());
        }
    }
    return {};
}

}  // namespace

Json::Value pod_condition(const Json::Value& pod, const char* type) {
    for (const auto& condition : pod["status"]["conditions"]) {
        if (condition["type"] == type) {
            return condition;
        }
    }
    return {};
}

bool is_pod_ready(const Json::Value& pod) {
    return pod_condition(pod, "Ready")["status"] == "True";
}

bool has_running_node(const Json::Value& pod, Role role) {
    return std::ranges::any_of(pod["status"]["containerStatuses"], [&](const Json::Value& status) {
        return status["name"].asString() == to_string(role) && status["state"].isMember("running");
    });
}

bool is_crash_looping(const Json::Value& pod, Role role) {
    return std::ranges::any_of(pod["status"]["containerStatuses"], [&](const Json::Value& status) {
        return status["name"].asString() == to_string(role) &&
               status["state"]["waiting"]["reason"] == "CrashLoopBackOff";
    });
}

std::string unready_sidecar(const Json::Value& pod, Role role) {
    if (!has_running_node(pod, role)) {
        return {};
    }
    // An init container that has succeeded counts as ready.
    for (const auto* const kind : kStatusLists) {
        for (const auto& container : pod["status"][kind]) {
            if (container["name"].asString() != to_string(role) && !container["ready"].asBool()) {
                return container["name"].asString();
            }
        }
    }
    return {};
}

std::string why_not_running(const Json::Value& pod, Role role, WallTime now) {
    constexpr std::chrono::minutes kUsualStart{2};
    if (auto why = why_waiting(pod);
        !why.empty() ||
        now - time_in(pod["metadata"]["creationTimestamp"]).value_or(now) <= kUsualStart) {
        return why;
    }
    if (const auto name = unready_sidecar(pod, role); !name.empty()) {
        return fmt::format("its container {} is not ready", name);
    }
    return pod["status"]["phase"] == "Pending"
               ? "its containers have not started; a volume may not be attached or mounted"
               : "";
}

bool is_left_alone(const ClusterView& view, const std::string& node) {
    const auto* const seen = find_node(view, node);
    return seen != nullptr && (seen->on_hold || seen->intent == "stopped");
}

bool is_abandoned(const PodObjects& objects, const ClusterNode& node) {
    const auto pod = objects.pods.find(node.name);
    const auto set = objects.sets.find(set_of(node));
    if (pod == objects.pods.end() || !pod->second["metadata"].isMember("deletionTimestamp")) {
        return false;
    }
    // `kubectl delete --cascade=orphan` leaves a pod without an owner, which is another matter.
    const auto& owners = pod->second["metadata"]["ownerReferences"];
    return !owners.empty() &&
           (set == objects.sets.end() || std::ranges::none_of(owners, [&](const auto& owner) {
                return owner["uid"] == set->second["metadata"]["uid"];
            }));
}

std::set<std::string> released_nodes(const PodObjects& objects, const ClusterNodes& cluster,
                                     WallTime now) {
    constexpr std::chrono::seconds kCleanStop{120};
    std::set<std::string> released;
    std::map<int, std::vector<std::string>> abandoned;
    for (const auto& node : cluster.nodes) {
        const auto found = objects.pods.find(node.name);
        if (found == objects.pods.end() || !has_running_node(found->second, node.role)) {
            continue;
        }
        const auto& metadata = found->second["metadata"];
        const auto killed = time_in(metadata["deletionTimestamp"]);
        const std::chrono::seconds grace(metadata["deletionGracePeriodSeconds"].asInt64());
        if (killed && *killed - now <= std::min(kCleanStop, grace / 2)) {
            released.insert(node.name);
        }
        if (is_abandoned(objects, node)) {
            abandoned[stopping_order(cluster, node)].push_back(node.name);
        }
    }
    if (!abandoned.empty()) {
        released.insert(abandoned.begin()->second.begin(), abandoned.begin()->second.end());
    }
    return released;
}

std::vector<Notice> pending_pod_notices(const PodObjects& objects, WallTime now) {
    std::vector<Notice> notices;
    for (const auto& [node, pod] : objects.pods) {
        const auto role =
            parse_role(pod["metadata"]["labels"][kComponentLabel].asString()).value_or(Role::kafka);
        if (const auto why =
                pod["status"]["phase"] == "Pending" ? why_not_running(pod, role, now) : "";
            !why.empty()) {
            notices.push_back(
                {.code = "POD_PENDING",
                 .message = fmt::format("the pod of {} is Pending, because {}", node, why),
                 .next_step = fmt::format("run `kubectl describe pod {} -n {}`", name_of(pod),
                                          pod["metadata"]["namespace"].asString()),
                 .degrades = true});
            if (why.contains("volume node affinity") ||
                why.contains("PersistentVolume's node affinity")) {
                notices.back().next_step += fmt::format(
                    "; if the Kubernetes node that holds {} is gone for good, run `ballast node "
                    "replace {} --lost-host HOST`",
                    join(claims_of_pod(pod), " and "), node);
            }
        }
    }
    return notices;
}

std::vector<Notice> claim_notices(const std::vector<Json::Value>& claims,
                                  const std::map<std::string, std::string>& not_growing,
                                  WallTime now) {
    std::vector<Notice> notices;
    for (const auto& claim : claims) {
        const auto name = name_of(claim);
        const auto refusal = not_growing.find(name);
        const auto why = refusal == not_growing.end() ? why_stuck(claim, now)
                                                      : "it cannot be expanded: " + refusal->second;
        if (!why.empty()) {
            notices.push_back(
                {.code = "VOLUME_CLAIM_STUCK",
                 .message = fmt::format("the PersistentVolumeClaim {} needs attention, because {}",
                                        name, why),
                 .next_step = fmt::format("run `kubectl describe pvc {} -n {}`", name,
                                          claim["metadata"]["namespace"].asString()),
                 .degrades = true});
        }
    }
    return notices;
}

}  // namespace ballast::coordinator
