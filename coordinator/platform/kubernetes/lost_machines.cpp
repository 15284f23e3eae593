#include "coordinator/platform/kubernetes/lost_machines.hpp"

#include <fmt/format.h>

#include <map>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/kubernetes/pod_findings.hpp"

namespace ballast::coordinator {
namespace {

bool is_evicted_by_taint(const Json::Value& pod) {
    return pod["metadata"].isMember("deletionTimestamp") &&
           pod_condition(pod, "DisruptionTarget")["reason"] == "DeletionByTaintManager";
}

// A kubelet changes both conditions together, and gives a reason. The node controller only takes
// Ready away. A pod that was not Ready before shows nothing until it outlives its deletion.
bool has_silent_kubelet(const Json::Value& pod, WallTime now) {
    constexpr std::chrono::seconds kOverdue{30};
    const auto ready = pod_condition(pod, "Ready");
    const auto deadline = parse_rfc3339(pod["metadata"]["deletionTimestamp"].asString());
    return (ready["status"] == "False" && ready["reason"] != "ReadinessGatesNotReady" &&
            pod_condition(pod, "ContainersReady")["status"] == "True") ||
           (deadline && now - *deadline > kOverdue && pod["status"]["phase"] == "Running");
}

}  // namespace

std::vector<std::string> claims_of_pod(const Json::Value& pod) {
    return to_vector_if(
        pod["spec"]["volumes"],
        [](const auto& volume) { return volume.isMember("persistentVolumeClaim"); },
        [](const auto& volume) { return volume["persistentVolumeClaim"]["claimName"].asString(); });
}

std::vector<Notice> lost_machine_notices(const PodObjects& objects, const ClusterView& view) {
    struct Stuck {
        std::vector<std::string> pods;
        std::vector<std::string> commands;
    };
    std::map<std::string, Stuck> machines;
    for (const auto& node : view.nodes) {
        const auto pod = objects.pods.find(node.name);
        if (pod == objects.pods.end() || is_fresh(view, node.heard) ||
            !has_silent_kubelet(pod->second, view.wall)) {
            continue;
        }
        const auto machine = pod->second["spec"]["nodeName"].asString();
        machines[machine].pods.push_back(fmt::format("{} (claims: {})", name_of(pod->second),
                                                     join(claims_of_pod(pod->second), ", ")));
        machines[machine].commands.push_back(
            fmt::format("`ballast node replace {} --lost-host {}`", node.name, machine));
    }
    std::vector<Notice> notices;
    notices.reserve(machines.size());
    for (const auto& [machine, stuck] : machines) {
        notices.push_back(
            {.code = "KUBERNETES_NODE_LOST",
             .message = fmt::format("the Kubernetes node {} has stopped reporting, and these pods "
                                    "are stuck on it: {}",
                                    machine, join(stuck.pods, ", ")),
             .next_step = fmt::format("bring {} back; if it is switched off for good, run {}",
                                      machine, join(stuck.commands, " and ")),
             .degrades = true});
    }
    return notices;
}

bool is_stranded_coordinator(const Json::Value& pod) {
    return pod["metadata"]["labels"][kComponentLabel] == "coordinator" && is_evicted_by_taint(pod);
}

}  // namespace ballast::coordinator
