#include "coordinator/platform/kubernetes/shared_machines.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>

#include "common/base/text.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/min_isr.hpp"

namespace ballast::coordinator {
namespace {

using PodsByNode = std::map<std::string, Json::Value>;
using NodesByMachine = std::map<std::string, std::vector<std::string>>;

// It is empty for a pod that is not scheduled, has ended, or is being deleted.
std::string machine_under(const Json::Value& pod) {
    const auto& phase = pod["status"]["phase"];
    const bool is_gone =
        pod["metadata"].isMember("deletionTimestamp") || phase == "Succeeded" || phase == "Failed";
    return is_gone ? "" : pod["spec"]["nodeName"].asString();
}

// It is empty while one of them has no place, because that one may get the free machine.
NodesByMachine group_by_machine(const PodsByNode& pods, const std::vector<std::string>& nodes) {
    NodesByMachine groups;
    for (const auto& node : nodes) {
        const auto pod = pods.find(node);
        const auto machine = pod == pods.end() ? "" : machine_under(pod->second);
        if (machine.empty()) {
            return {};
        }
        groups[machine].push_back(node);
    }
    return groups;
}

// Those that become unwritable, although they would survive the loss of any one replica, and those
// that lose all of several replicas.
NamedPartitions partitions_lost_with(const ClusterView& view,
                                     const std::vector<std::string>& brokers) {
    const auto& table = view.kafka.partitions;
    std::vector<bool> is_lost(table.brokers().size());
    for (const auto& name : brokers) {
        if (const auto index = table.find_broker(find_node(view, name)->id)) {
            is_lost[*index] = true;
        }
    }
    const MinIsr min_isr(view.kafka);
    NamedPartitions partitions;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto replicas = table.replicas(place);
        const auto lost = std::ranges::count_if(replicas, [&](auto one) { return is_lost[one]; });
        if (lost < 2 || table.at(place).is_canary) {
            continue;
        }
        const auto size = std::ssize(replicas);
        const int needed = min_isr.most(table.at(place)).value_or(1);
        if (lost == size || (size - lost < needed && size > needed)) {
            partitions.add(table.name(place));
        }
    }
    return partitions;
}

bool has_shared_machine(const PodsByNode& pods) {
    std::set<std::string> machines;
    return std::ranges::any_of(
        pods, [&](const auto& pod) { return !machines.insert(machine_under(pod.second)).second; });
}

}  // namespace

std::vector<Notice> shared_machine_notices(const PodsByNode& pods,
                                           const std::set<std::string>& machines,
                                           const ClusterView& view) {
    std::vector<Notice> notices;
    // `harm_of` says what is lost with these nodes, and is empty if nothing is.
    const auto examine = [&](const std::vector<std::string>& members, const auto& harm_of) {
        const auto groups = group_by_machine(pods, members);
        const auto unused = std::ranges::find_if(
            machines, [&](const std::string& machine) { return !groups.contains(machine); });
        for (const auto& [machine, nodes] : groups) {
            const std::string harm =
                nodes.size() < 2 || unused == machines.end() ? std::string() : harm_of(nodes);
            if (harm.empty()) {
                continue;
            }
            const auto& pod = pods.at(nodes.back());
            notices.push_back(
                {.code = "PODS_SHARE_NODE",
                 .message = fmt::format("{} share the Kubernetes node {}, whose loss would {}, "
                                        "while {} has no such pod",
                                        join(nodes, ", "), machine, harm, *unused),
                 .next_step = fmt::format(
                     "if its volumes can move to {} and `ballast may-stop {}` says yes, run "
                     "`kubectl delete pod {} -n {}`, so that it is scheduled again",
                     *unused, nodes.back(), name_of(pod), pod["metadata"]["namespace"].asString()),
                 .nodes = nodes});
        }
    };
    for (const auto& ensemble : ensembles_of(view)) {
        examine(ensemble.members, [&](const std::vector<std::string>& nodes) {
            return ensemble.wanted - std::ssize(nodes) < ensemble.majority()
                       ? fmt::format("leave the {}s without a majority", ensemble.words->member)
                       : std::string();
        });
    }
    std::vector<std::string> brokers;
    for (const auto* const broker : nodes_of(view, Role::kafka)) {
        brokers.push_back(broker->name);
    }
    examine(brokers, [&](const std::vector<std::string>& nodes) {
        const auto lost = partitions_lost_with(view, nodes);
        return lost.count > 0 ? "stop writes to " + words(lost) : std::string();
    });
    return notices;
}

boost::asio::awaitable<void> SharedMachines::look(const PodsByNode& pods, const ClusterView& view) {
    const auto now = SystemClock().steady();
    if (now < next_look_) {
        co_return;
    }
    next_look_ = now + std::chrono::seconds{10};
    if (!has_shared_machine(pods)) {
        notices_.clear();
        co_return;
    }
    if (now >= next_listing_) {
        next_listing_ = now + std::chrono::minutes{1};
        KubernetesCall call{.verb = KubernetesVerb::list, .resource = kPods};
        call.query["limit"] = "200";  // A pod takes about 10 KiB.
        if (const auto listed = co_await api_.ask(std::move(call))) {
            machines_.clear();
            for (const auto& pod : (*listed)["items"]) {
                machines_.insert(machine_under(pod));
            }
            machines_.erase("");
        }
    }
    notices_ = shared_machine_notices(pods, machines_, view);
}

}  // namespace ballast::coordinator
